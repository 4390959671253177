package testbed

import (
	"slices"
	"testing"
)

var bambooHeader = define(dbx1000Header, "WW_STARV_FREE false", "BB_DYNAMIC_TS true", "BB_LAST_RETIRE 0", "TPCC_USER_ABORT true")

func TestVariantsFollowTheCode(t *testing.T) {
	checkDifferences(t, []difference{
		{dbx1000Header, "workload-param.writes=atomic\n|is one access (writes=atomic)|warmup=2ms|extend=warmup", "reserves"},
		{define(dbx1000Header, "CC_ALG MVCC"), "writes=atomic\n|mvto reserves", ""},
		{define(dbx1000Header, "CC_ALG WAIT_DIE"), "param.2pl-waitdie.queue=youngest\n|youngest waiter first", "guarded|abort buffer it"},
		{define(dbx1000Header, "CC_ALG WAIT_DIE", "ABORT_BUFFER_ENABLE true", "ABORT_BUFFER_SIZE 10"), "thread's newest transaction", ""},
		{define(bambooHeader, "CC_ALG WAIT_DIE"), "queue=youngest-guarded\n", ""},
		{define(denevaHeader, "CC_ALG WAIT_DIE"), "queue=youngest\n|writes=atomic\n", "guarded"},
		{define(bambooHeader, "CC_ALG WOUND_WAIT"), "param.2pl-woundwait.timestamp=attempt\n", ""},
		{define(bambooHeader, "CC_ALG WOUND_WAIT", "WW_STARV_FREE true"), "protocol=2pl-woundwait", "timestamp=|WW_STARV_FREE"},
		{define(bambooHeader, "CC_ALG BAMBOO"), "param.bamboo.timestamp=conflict\n", "retire-ops"},
		{define(bambooHeader, "CC_ALG BAMBOO", "BB_DYNAMIC_TS false"), "param.bamboo.timestamp=attempt\n", ""},
		// The accesses 0 to floor(16 * 0.85) = 13 retire.
		{define(bambooHeader, "CC_ALG BAMBOO", "BB_LAST_RETIRE 0.15"), "retire-ops=14\n", ""},
		{define(bambooHeader, "CC_ALG BAMBOO", "BB_LAST_RETIRE 1"), "retire-ops=1\n", ""},
		{define(bambooHeader, "CC_ALG BAMBOO", "BB_LAST_RETIRE 0.15", "WORKLOAD TPCC"), "variant=bamboo\n|abort_cnt", "retire-ops|writes="},
		{define(bambooHeader, "SYNTHETIC_YCSB true", "READ_PERC 1", "ZIPF_THETA 0"), "workload=hot-row|writes=atomic\n", "uniform instead"},
		{define(dbx1000Header, "WORKLOAD TPCC"), "variant=dbx1000\n", "follows the specification"},
		{define(bambooHeader, "WORKLOAD TPCC", "PERC_DELIVERY 0.1"), "follows the specification", "workload-param.variant"},
		{define(bambooHeader, "WORKLOAD TPCC", "WH_UPDATE false"), "variant=bamboo\n", "WH_UPDATE is"},
		{define(dbx1000Header, "TICTOC_MV true", "COMMUTATIVE_OPS true", "TS_BATCH_ALLOC true"), "protocol=2pl-nowait", "is true"}, // none applies
		{define(dbx1000Header, "CC_ALG OCC"), "also aborts at an access", "blind"},
		{define(dbx1000Header, "CC_ALG TIMESTAMP"), "it is blind", "also aborts"},
		{define(dbx1000Header, "WRITE_PERC 0", "INDEX_STRUCT IDX_HASH"), "its first row that many times", ""},
		// Of the random numbers 0, 0.01, … 0.99, only 0 is below 0.001.
		{define(bambooHeader, "LONG_TXN_RATIO 0.001"), "long:0.01:", ""},
		{define(bambooHeader, "LONG_TXN_RATIO 0.07"), "long:0.07:", ""},
	})
}

func TestOverriddenVariantsAreNotReported(t *testing.T) {
	overrides := Overrides{"param.queue": {"fifo"}, "workload-param.writes": {"in-turn"}, "warmup": {"1s"}}
	config, err := read([]byte(define(bambooHeader, "CC_ALG WAIT_DIE")), overrides)
	if err != nil || config.Variants != nil || slices.Contains(config.Settings, Setting{"extend", "warmup"}) {
		t.Errorf("got %+v, %v: want no variant and a fixed warm-up", config, err)
	}
}
