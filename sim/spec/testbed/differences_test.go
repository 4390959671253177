package testbed

import (
	"strings"
	"testing"
)

// difference lists texts that the description of a configuration must and must not contain, separated by "|".
type difference struct{ text, has, lacks string }

func checkDifferences(t *testing.T, cases []difference) {
	t.Helper()
	for i, c := range cases {
		got := describe(c.text)
		for _, want := range strings.Split(c.has, "|") {
			if !strings.Contains(got, want) || strings.HasPrefix(got, "error") {
				t.Errorf("case %d lacks %q:\n%s", i, want, got)
			}
		}
		for _, unwanted := range strings.Split(c.lacks, "|") {
			if unwanted != "" && strings.Contains(got, unwanted) {
				t.Errorf("case %d has %q:\n%s", i, unwanted, got)
			}
		}
	}
}

func TestBenchBaseDifferences(t *testing.T) {
	ycsb := edit(tpccXML, "NewOrder", "ScanRecord", "Payment", "UpdateRecord")
	const waits = "</name><preExecutionWait>100</preExecutionWait><postExecutionWait>300</postExecutionWait>"
	checkDifferences(t, []difference{
		{tpccXML, "fresh-keys=true|retry=immediate|max-attempts=3|goodput|evenly spaced|next terminal in turn", "deadlock"},
		{edit(tpccXML, "<work>", `<work arrival="POISSON">`), "rate=50", "evenly spaced"},
		{edit(tpccXML, "MYSQL", "POSTGRES"), "deadlock victims are retried", ""},
		{edit(tpccXML, "MYSQL</type>", "SQLITE</type><retries>9</retries>"), "max-attempts=1\n|no SQLSTATE", ""},
		{edit(tpccXML, "<time>", "<active_terminals>2</active_terminals><time>"), "clients=2|reserves a part", ""},
		{edit(tpccXML, "<terminals>", "<sessionsetupfile>a.sql</sessionsetupfile><terminals>"), "<sessionsetupfile> is not read", "a.sql"},
		// The random integer is 1 to 100, and selects the first type up to 60.
		{edit(tpccXML, "60,40", "60.5,39.5"), "new-order=60,payment=40|<weights> become 60,40", ""},
		{edit(tpccXML, "60,40", "0.5,0.5"), "transactions=payment=1\n|<weights> become 0,1", ""},
		{edit(tpccXML, "60,40", "0.3,0.2"), "new-order=0.3,payment=0.2|BenchBase fails", ""},
		// Eight terminals that wait for 0.4 s reach 20 requests per second.
		{edit(tpccXML, "</name>", waits), "think=exp:400ms|<rate> does not apply", "rate="},
		{edit(tpccXML, "</name>", waits, ">50<", ">5<"), "rate=5\n|waits do not apply", "think="},
		{edit(ycsb, "</name>", waits), "rate=50|only TPC-C's terminals wait", "think="},
		{ycsb, "fresh-keys=true|scan-length-max=1000|starts after it", "variant|scan-lengths|deleted"},
		{edit(ycsb, "<type>MYSQL</type>", "<dbtype>mysql</dbtype>"), "scan-lengths=zipfian|max-attempts=0|fresh-keys=true", ""},
		{edit(ycsb, "ScanRecord", "DeleteRecord"), "stay deleted", "scan"},
		{edit(tpccXML, "NewOrder", "Balance", "Payment", "Amalgamate"), "variant=benchbase|ACCOUNTS", ""},
	})
}

func TestDenevaForks(t *testing.T) {
	const anyNote = "for that effect|no equivalent|may change the result"
	tpcc := define(denevaHeader, "WORKLOAD TPCC", "NUM_WH 2", "PERC_PAYMENT 0.5")
	checkDifferences(t, []difference{
		{define(denevaHeader, "MPR 0.2"), "Cloud-Deneva and HDCC, MPR|add --workload-param remote=0.2", "workload-param.remote"},
		{define(denevaHeader, "MPR 1.0", "MPR_NEWORDER 20", "TPCC_ALL true", "DYNAMIC_FLAG false", `DYNAMIC_SKEW "0.1|0.9"`,
			"DETERMINISTIC_ABORT_MODE false", "DETERMINISTIC_ABORT_RATIO 0.2", "ONE_NODE_RECIEVE 0", "SINGLE_WRITE_NODE false"), "", anyNote},
		{define(denevaHeader, "MPR 0.2", "NODE_CNT 1"), "", anyNote},
		{define(denevaHeader, "MPR 0.2", "STRICT_PPT 1", "PART_PER_TXN 1"), "", anyNote},
		{define(denevaHeader, "MPR 0.2", "SKEW_METHOD HOT", "NO_REMOTE"), "workload-param.remote=0.2", anyNote},
		{define(denevaHeader, "NODE_CNT 4", "PART_PER_TXN 2"), "STRICT_PPT is off|PART_PER_TXN anyway|add --workload-param txn-shards=2", ""},
		{define(denevaHeader, "NODE_CNT 4", "PART_PER_TXN 9"), "accesses 4 shards", anyNote},
		{define(denevaHeader, "MPR not a number"), "", anyNote},
		{define(denevaHeader, "MPR 0.2", "NO_REMOTE"), "NO_REMOTE keeps|workload-param.txn-shards=1\n", "remote=0.2"},
		{define(denevaHeader, "NODE_CNT 8", "NO_REMOTE", "LESS_DIS", "LESS_DIS_NUM 9"), "first 9 operations|workload-param.txn-shards=2\n", "NO_REMOTE keeps"},
		{define(denevaHeader, "LESS_DIS", "LESS_DIS_NUM 10"), "workload-param.txn-shards=1\n", anyNote},
		{define(denevaHeader, "MPR 0.2", "SINGLE_WRITE_NODE true"), "\nshards=1\n|keys=1000\n|txn-shards=1\n", "remote=0.2|" + anyNote},
		{define(denevaHeader, "SINGLE_WRITE_NODE true", "NODE_CNT 4", "MAX_TXN_IN_FLIGHT 8"), "keys=1000\n|machines=1\n|clients=32\n", "machines=4"},
		{define(denevaHeader, "SINGLE_WRITE_NODE true", "NODE_CNT 4", "PART_CNT 1"), "machines=1\n", anyNote},
		{define(denevaHeader, "SINGLE_WRITE_NODE true", "LOGGING true", "REPLICA_CNT 2"), "machines=3\n", anyNote},
		{define(denevaHeader, "SINGLE_WRITE_NODE true", "NODE_CNT 4", "LOAD_METHOD LOAD_RATE", "LOAD_PER_SERVER 100"), "machines=1\n|rate=720\n", anyNote},
		{define(denevaHeader, "SINGLE_WRITE_NODE true", "NODE_CNT 1"), "", anyNote},
		{define(denevaHeader, "PARAL_SUBTXN true"), "pipeline=true\n", anyNote},
		{define(denevaHeader, "MPR 0.2", "HDCC 29"), "workload-param.remote=0.2\n", anyNote}, // HDCC identifies the fork
		{define(denevaHeader, "DETERMINISTIC_ABORT_MODE true", "DETERMINISTIC_ABORT_RATIO 0"), "", anyNote},
		{define(denevaHeader, "STORAGE_NODE_CNT 2"), "STORAGE_NODE_CNT adds", ""},
		{define(denevaHeader, "USE_REPLICA true"), "RedT, USE_REPLICA", ""},
		{define(denevaHeader, "INTER_DC_CONTROL true", "STRICT_PPT 1", "CROSS_DC_TXN_PERC 0.5"), "RedT, INTER_DC_CONTROL", "may change the result"},
		{define(denevaHeader, "BACKOFF true", "ABORT_PENALTY 0"), "add --retry fixed --backoff 500ms", ""},
		{define(tpcc, "MPR 0.2", "MPR_NEWORDER 20"), "remote-payments=0.2\n|in HDCC, MPR", "MPR_NEWORDER is"},
		{define(tpcc, "MPR 0.2", "HDCC 29"), "in HDCC, MPR", "Cloud-Deneva"},
		{define(tpcc, "MPR 0.2", "HDCC 29", "TPCC_ALL false", "MPR_NEWORDER MPR"), "remote-payments=0.2|MPR_NEWORDER is", "in HDCC|TPCC_ALL replaces"},
		{define(tpcc, "MPR 0.2", "PERC_PAYMENT 0"), "New-Orders", "distributed Payments"},
		{define(tpcc, "PART_PER_TXN 1"), "workload-param.remote-lines=0\n", anyNote},
		{define(tpcc, "TPCC_ALL true"), "workload-param.transactions=new-order=45,", anyNote},
		{define(tpcc, "MPR 0.2", "NUM_WH 1"), "", anyNote},
		{define(tpcc, "MAX_ITEMS_NORM 1000", "NUM_WH 500"), "MAX_ITEMS_NORM is 1000|some are idle", ""},
	})
}
