package labs

import (
	"io"
	"strings"

	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/workloads/pgbench"
)

// commitRecords returns the rows written by each commit in a run's history, in log order. The
// history has one install record for each log entry with writes.
func commitRecords(recorded io.Reader, w *pgbench.Workload) ([]string, error) {
	r, err := history.NewReader(recorded)
	if err != nil {
		return nil, err
	}
	sink := &logSink{workload: w, records: []string{}}
	err = r.ReadAll(sink)
	return sink.records, err
}

type logSink struct {
	workload *pgbench.Workload
	records  []string
}

// Install implements history.Sink.
func (s *logSink) Install(_ history.TxnID, _ history.ShardID, writes []history.Write) {
	var rows []string
	for _, w := range writes {
		key := txnproto.Key(w.Key)
		if w.Tombstone {
			rows = append(rows, "delete "+s.workload.KeyName(key))
		} else {
			rows = append(rows, "("+string(s.workload.AppendRow(nil, key, txnproto.Value(w.Value)))+")")
		}
	}
	s.records = append(s.records, strings.Join(rows, " "))
}

// Commit implements history.Sink.
func (*logSink) Commit(*history.Commit) {}

// Abort implements history.Sink.
func (*logSink) Abort(history.TxnID) {}

// MarkUnfinished implements history.Sink.
func (*logSink) MarkUnfinished() {}
