// The macros that the simulator reads, with their values in the runs of hotspot-long.csv.
//
// hotspot-writes.h describes the server and the fit.
#define THREAD_CNT           40
#define CC_ALG               SILO
#define WORKLOAD             YCSB
#define SYNTH_TABLE_SIZE     100000000
#define REQ_PER_QUERY        16
#define ZIPF_THETA           0.9
#define READ_PERC            0.5
#define WRITE_PERC           0.5
#define MAX_TXN_PER_PART     1000
#define LONG_TXN_RATIO       0.05
#define LONG_TXN_READ_RATIO  1
// The sheet does not record the following macros, so they have the values of the same commit's config.h.
#define ABORT_PENALTY        100000
#define ABORT_BUFFER_ENABLE  true
#define ABORT_BUFFER_SIZE    1
#define BB_DYNAMIC_TS        true
#define WW_STARV_FREE        false
#define MAX_ROW_PER_TXN      1000
