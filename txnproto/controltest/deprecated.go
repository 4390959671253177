package controltest

import (
	"interleave/txnproto"
	"interleave/txnproto/history"
)

// CheckLevel checks committed attempts against one isolation level. Every key of a
// scanned range counts as an item read, so a phantom appears as an item anomaly.
//
// Deprecated: Use [Driver.CheckLevel], which distinguishes phantoms.
func CheckLevel(attempts []*Attempt, promised history.Level) *history.Result {
	var d Driver
	for _, a := range attempts {
		items := *a
		items.Level, items.Reads = txnproto.DefaultLevel, nil
		for _, r := range a.Reads {
			items.Reads = append(items.Reads, Read{ReadOf: r.ReadOf})
		}
		d.History = append(d.History, &items)
	}
	return d.CheckLevel(promised)
}
