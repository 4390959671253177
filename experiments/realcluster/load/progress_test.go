package load

import (
	"testing"

	"interleave/reports/result"
	"interleave/txnproto/history"
)

func TestIsolationOfSeveralSlices(t *testing.T) {
	var p Progress
	add := func(level history.Level, anomalies ...result.Anomaly) result.Isolation {
		return p.addIsolation(result.Isolation{Found: level.String(), Exact: true, Transactions: 10, Anomalies: anomalies}, level)
	}
	add(history.Snapshot, result.Anomaly{Name: "write-skew", Count: 2, Cycle: []string{"a", "b", "c"}})
	add(history.Snapshot, result.Anomaly{Name: "write-skew", Count: 1, Cycle: []string{"d", "e"}})
	if got := add(history.Serializable); got.Found != "snapshot" || got.Transactions != 30 || got.Anomalies[0].Count != 3 || len(got.Anomalies[0].Cycle) != 2 {
		t.Errorf("got %+v", got)
	}
	if got := add(history.RepeatableRead, result.Anomaly{Name: "phantom", Count: 1}); got.Found != "read-committed" || len(got.Anomalies) != 2 {
		t.Errorf("got %+v", got)
	}
}
