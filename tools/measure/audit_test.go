package main

import (
	"testing"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/workloads"
)

// TestAudit has two transfers of 10 from account 0 to account 1, and the ways that servers could get them wrong.
func TestAudit(t *testing.T) {
	bank, err := workloads.New("bank", map[string]string{"keys": "2", "initial": "100", "distribution": "uniform"}, 1)
	if err != nil {
		t.Fatal(err)
	}
	rows := func(payer, payee txnproto.Value, v txnproto.Version) []txnproto.Row {
		return []txnproto.Row{{Key: 0, Value: payer, Version: v, Exists: true}, {Key: 1, Value: payee, Version: v, Exists: true}}
	}
	transfer := func(id txnproto.TxnID, read, written []txnproto.Row) commit {
		c := commit{AttemptRecord: client.AttemptRecord{Txn: id, Request: txnproto.RequestID(id)}, reads: read}
		for _, row := range written {
			c.writes = append(c.writes, txnproto.Put{Key: row.Key, Value: row.Value, Version: row.Version})
		}
		return c
	}
	first := transfer(1, rows(100, 100, 0), rows(90, 110, 1))
	for want, c := range map[reports.Verdict]struct{ read, written, final []txnproto.Row }{
		reports.VerdictOK:         {rows(90, 110, 1), rows(80, 120, 2), rows(80, 120, 2)},
		reports.VerdictIsolation:  {rows(100, 100, 0), rows(90, 110, 2), rows(90, 110, 2)}, // a lost update
		reports.VerdictWrongRead:  {rows(91, 109, 1), rows(81, 119, 2), rows(81, 119, 2)},
		reports.VerdictDurability: {rows(90, 110, 1), rows(80, 120, 2), rows(90, 110, 1)},
		reports.VerdictInvariant:  {rows(90, 110, 1), rows(80, 121, 2), rows(80, 121, 2)},
	} {
		r := &reports.Result{Verdict: reports.VerdictOK, Isolation: result.Isolation{Promised: "serializable"}}
		(&audit{bank, []commit{first, transfer(2, c.read, c.written)}, c.final}).check(r)
		if r.Verdict != want {
			t.Errorf("verdict %s (%s), want %s", r.Verdict, r.Why, want)
		}
	}
}
