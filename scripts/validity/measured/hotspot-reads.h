// The macros that the simulator reads, with their values in the runs of hotspot-reads.csv.
//
// hotspot-writes.h describes the server and the fit.
#define THREAD_CNT           40
#define CC_ALG               SILO
#define WORKLOAD             YCSB
#define SYNTH_TABLE_SIZE     100000000
#define REQ_PER_QUERY        16
#define ZIPF_THETA           0.8
#define READ_PERC            0.9
#define WRITE_PERC           0.1
#define MAX_TXN_PER_PART     1000
// The sheet does not record the following macros, so they have the values of the same commit's config.h.
#define ABORT_PENALTY        100000
#define ABORT_BUFFER_ENABLE  true
#define ABORT_BUFFER_SIZE    1
#define BB_DYNAMIC_TS        true
#define WW_STARV_FREE        false
