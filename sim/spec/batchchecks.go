package spec

import (
	"interleave/internal/base/registry"
	"interleave/txnproto"
)

const batchChecksName = "batch-checks"

// The values of the setting batch-checks.
const (
	checksSerial     = "serial"
	checksBackground = "background"
)

func batchChecksField() Field {
	return only("protocol", "pipeline, buffered writes, predeclared locks or workload tpcc", (*Run).sendsBatches, choice(Field{
		Name: batchChecksName, Group: groupCluster, Default: checksSerial, omitDefault: true,
		Choices: func() []string { return []string{checksSerial, checksBackground} },
		Help:    "when one message has several operations: serial (each waits for the CPU time of the checks before it) or background (those checks only occupy a CPU)",
	}, func(r *Run) *string { return &r.BatchChecks }))
}

// sendsBatches reports whether a message can carry several operations. TPC-C always batches some, and so
// may a workload of another module.
func (r *Run) sendsBatches() bool {
	p, ok := txnproto.ProtocolNamed(r.Protocol)
	_, external := registry.Extended(registry.Workload, r.Workload)
	return ok && (external || r.Workload == "tpcc" || r.Pipeline || r.BuffersWrites() || r.controller(p).Declares)
}

// ChecksInBackground reports whether the operations of one message proceed without waiting for their checks.
func (r *Run) ChecksInBackground() bool { return r.BatchChecks == checksBackground }
