// The macros that the simulator reads, with their values in the runs of bamboo-synthetic.csv.
//
// The runs on one thread have three transaction lengths, which no single CPU factor matches. The fitted factors
// therefore have confidence intervals of about ±25%.
#define THREAD_CNT        32
#define CC_ALG            BAMBOO
#define ABORT_PENALTY     50000
#define MAX_TXN_PER_PART  1000000
#define BB_DYNAMIC_TS     true
#define BB_OPT_RAW        true
#define WW_STARV_FREE     false
#define WORKLOAD          YCSB
#define SYNTH_TABLE_SIZE  100000000
#define REQ_PER_QUERY     16
#define SYNTHETIC_YCSB    true
