// The macros that the simulator reads, with their values in the runs of hotspot-writes.csv.
//
// The hotspot sets have all thread counts of the protocols that the simulator has. They were selected before any was
// predicted, and after the model was final (commit 0163e58e). The server has 20 cores with two hardware threads each,
// whereas each simulated thread has its own CPU. There are no runs on one thread, so fit with --on clients=2.
//
// docs/images/multicore-held-out.svg is this set's predicted-throughput.svg.
#define THREAD_CNT           40
#define CC_ALG               SILO
#define WORKLOAD             YCSB
#define SYNTH_TABLE_SIZE     100000000
#define REQ_PER_QUERY        16
#define ZIPF_THETA           0.9
#define READ_PERC            0.5
#define WRITE_PERC           0.5
#define MAX_TXN_PER_PART     1000
// The sheet does not record the following macros, so they have the values of the same commit's config.h.
#define ABORT_PENALTY        100000
#define ABORT_BUFFER_ENABLE  true
#define ABORT_BUFFER_SIZE    1
#define BB_DYNAMIC_TS        true
#define WW_STARV_FREE        false
