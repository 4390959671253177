package main

import (
	"fmt"
	"strings"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/history"
)

// audit checks what the clients of a real system saw against each other and against its final rows.
type audit struct {
	workload txnproto.Workload
	commits  []commit
	final    finalRows
}

// check adds the checks and their verdict to r, whose Isolation has the guaranteed level.
func (a *audit) check(r *reports.Result) {
	add := func(name string, verdict reports.Verdict, failure error) {
		check := result.Check{Name: name, Status: result.CheckPassed}
		if failure != nil {
			check.Status, check.Detail = result.CheckFailed, failure.Error()
		}
		if r.Checks = append(r.Checks, check); failure != nil && !r.Verdict.Failed() {
			r.Verdict, r.Why = verdict, check.Detail
		}
	}
	add("isolation", reports.VerdictIsolation, a.isolation(&r.Isolation))
	add("reads", reports.VerdictWrongRead, a.reads())
	durability := a.durability()
	if add("durability", reports.VerdictDurability, durability); durability == nil {
		add("invariant", reports.VerdictInvariant, a.workload.Check(a.final))
	}
}

func (a *audit) isolation(report *result.Isolation) error {
	level, err := history.ParseLevel(report.Promised)
	if err != nil {
		return err
	}
	recorder := history.NewRecorder(history.Options{Promised: level, Present: func(history.Key) bool { return true }, WindowBytes: 1 << 50})
	for _, c := range a.commits {
		record := history.Commit{
			Txn: history.TxnID(c.Txn), Request: history.RequestID(c.Request), Client: uint32(c.Client),
			Begin: history.Time(c.Begin), End: history.Time(c.End), Writes: len(c.writes),
		}
		for _, row := range c.reads {
			record.Reads = append(record.Reads, history.Read{Key: history.Key(row.Key), Version: history.Version(row.Version)})
		}
		recorder.Commit(&record)
		for _, put := range c.writes {
			recorder.Install(record.Txn, 0, []history.Write{{Key: history.Key(put.Key), Version: history.Version(put.Version)}})
		}
	}
	found := recorder.Check()
	report.Found, report.Exact, report.Transactions = found.Found.String(), found.Exact, uint64(found.Transactions)
	for _, count := range found.Counts {
		anomaly := result.Anomaly{Name: count.Kind.String(), Count: uint64(count.N), AtLeast: count.AtLeast}
		for i := range found.Anomalies {
			if found.Anomalies[i].Kind == count.Kind && anomaly.Cycle == nil {
				anomaly.Cycle = strings.Split(strings.TrimSpace(found.Anomalies[i].Explain()), "\n")
			}
		}
		report.Anomalies = append(report.Anomalies, anomaly)
	}
	if !found.OK {
		return fmt.Errorf("the history is not %v: %s", level, found.Verdict())
	}
	return nil
}

// reads requires that each read returned the value that was committed with its version.
func (a *audit) reads() error {
	type keyVersion struct {
		key     txnproto.Key
		version txnproto.Version
	}
	written := map[keyVersion]txnproto.Value{}
	for _, c := range a.commits {
		for _, put := range c.writes {
			written[keyVersion{put.Key, put.Version}] = put.Value
		}
	}
	for _, c := range a.commits {
		for _, row := range c.reads {
			want, known := written[keyVersion{row.Key, row.Version}]
			if row.Version == 0 {
				want, known = a.workload.Initial(row.Key), true
			}
			if !known || row.Value != want {
				return fmt.Errorf("%v read %d from version %d of key %d, which no commit wrote", c.Txn, row.Value, row.Version, row.Key)
			}
		}
	}
	return nil
}

// durability requires that each row ends with its latest acknowledged write.
func (a *audit) durability() error {
	want := make([]txnproto.Row, a.workload.InitialKeys())
	if len(a.final) != len(want) {
		return fmt.Errorf("the servers have %d rows: want %d", len(a.final), len(want))
	}
	for k := range txnproto.Key(len(want)) {
		want[k] = txnproto.Row{Key: k, Value: a.workload.Initial(k), Exists: true}
	}
	for _, c := range a.commits {
		for _, put := range c.writes {
			if row := &want[put.Key]; put.Version > row.Version {
				row.Value, row.Version = put.Value, put.Version
			}
		}
	}
	for k, row := range a.final {
		if row != want[k] {
			return fmt.Errorf("key %d ends as %d at version %d: want %d at version %d", k, row.Value, row.Version, want[k].Value, want[k].Version)
		}
	}
	return nil
}

// finalRows is a txnproto.View of rows by key, of which none was inserted or deleted.
type finalRows []txnproto.Row

func (f finalRows) Get(k txnproto.Key) txnproto.Row { return f[k] }
func (finalRows) Inserted(func(txnproto.Row))       {}
func (finalRows) Deleted(func(txnproto.Key))        {}
