// The macros that the simulator reads, with their values in the runs of ccdata-high.csv.
#define THREAD_CNT           20
#define CC_ALG               SILO
#define WORKLOAD             YCSB
#define SYNTH_TABLE_SIZE     10000000
#define REQ_PER_QUERY        16
#define ZIPF_THETA           0.99
#define READ_PERC            0.5
// The source does not record the following macros, so they have DBx1000's defaults.
#define MAX_TXN_PER_PART     100000
#define ABORT_PENALTY        100000
#define ABORT_BUFFER_ENABLE  true
#define ABORT_BUFFER_SIZE    10
