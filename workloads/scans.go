package workloads

import (
	"slices"

	"interleave/txnproto"
)

// Scans implements clienthook.Scanning.
func (w *ycsb) Scans() bool { return w.mix.has(txnproto.Scan) }

// Scans implements clienthook.Scanning.
func (w *bank) Scans() bool { return w.audit > 0 && w.auditKeys == 0 }

// Scans implements clienthook.Scanning. Only new-order, the first class, looks up every row by its key.
func (w *tpcc) Scans() bool {
	return slices.ContainsFunc(w.weights[1:], func(weight float64) bool { return weight > 0 })
}
