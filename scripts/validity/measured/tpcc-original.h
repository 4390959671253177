// The macros that the simulator reads, with their values in the runs of tpcc-original.csv.
//
// The runs have New-Order and Payment on DBx1000's small tables, whereas the simulated tables have the standard sizes.
#define THREAD_CNT           56
#define CC_ALG               NO_WAIT
#define ABORT_PENALTY        100000
#define DL_LOOP_DETECT       1000
#define TIMEOUT              1000000
#define MAX_TXN_PER_PART     100000
#define WORKLOAD             TPCC
#define NUM_WH               4
#define PERC_PAYMENT         0.5
#define TPCC_SMALL           true
// The logs do not record the following macros, so they are from github.com/DataManagementLab/DBx1000, commit 0ada3f6.
#define ABORT_BUFFER_ENABLE  true
#define ABORT_BUFFER_SIZE    10
