// Package stepwise carries out a textbook schedule under a protocol, one operation after
// another, and tells of each step who was granted, who waits for whom, and who was
// aborted.
//
// Every transaction of the schedule is the program of a client of its own. Clients, host
// and controller are those of any run, on one node without replication; what is noted is
// what passes between the host and the controller. Under a system such as spanner, it is what passes
// between the clients and the cluster.
package stepwise

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/webcore"
	"interleave/internal/course/schedule"
	"interleave/internal/engine/execmode"
	"interleave/internal/sql/innodbserver"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// Options say how a schedule is run. The zero value serves.
type Options struct {
	// Retry tries aborted transactions again, after a pause of StepTime, at most
	// maxAttempts times. Otherwise what aborts is over.
	Retry bool
	// Explain keeps the controller's state after each operation.
	Explain bool
	// State keeps the locks, timestamps, versions and waits after each step in Result.Trace.
	State bool
}

// StepTime is the time between two operations of a schedule without times: long
// against everything that an operation sets going, short against every timeout.
const StepTime = time.Millisecond

// maxAttempts is how often a transaction is tried with Options.Retry.
const maxAttempts = 20

// Run runs s under a protocol: every transaction of s is the program of a
// client of its own, on one node without replication, under the real controller. A
// system such as spanner also runs its own commit protocol and services.
//
// Operations are submitted in the order of s, each when the one before it has been
// answered or waits, or at its time where s has times. A transaction whose operation
// waits keeps its later ones, and submits them at once when it goes on. What a write
// writes is computed from what its transaction has read. A transaction begins, and draws
// its timestamp, at its first operation; one without an end commits after the schedule.
// Declared timestamps replace the drawn ones; see [TimestampUse].
//
// param holds values of the protocol's parameters by name. The error names an
// unknown protocol or a parameter that is not allowed.
func Run(protocol string, param map[string]string, s *schedule.Schedule, opt Options) (*Result, error) {
	p, err := spec.ProtocolNamed(protocol)
	if err != nil {
		return nil, err
	}
	params, err := txnproto.NewParams(protocol, p.Params, param)
	if err != nil {
		return nil, err
	}
	if execmode.NeedsFullReplication(p) {
		return nil, fmt.Errorf("protocol: %s needs a replica in each of several regions, and a schedule runs on one node: use simulate run, or calvin", p.Name)
	}
	if p.System != nil {
		if webcore.Enabled {
			return nil, webcore.Exit()
		}
		if param, params, err = systemParams(p, param, params, s); err != nil {
			return nil, err
		}
	}
	p = p.Under(params)
	if s.Timestamps != nil && slices.ContainsFunc(s.Txns(), func(t schedule.Txn) bool { return s.Timestamp(t) == 0 }) {
		return nil, fmt.Errorf("schedule: timestamps %v: want one above 0 for every transaction, or none", s.Timestamps)
	}
	full := s.Completed(schedule.CommitAtEnd)
	if len(full.Ops) > schedule.MaxOps {
		return nil, fmt.Errorf("schedule: %d operations including implicit commits: want at most %d", len(full.Ops), schedule.MaxOps)
	}
	r, err := newExecution(p, params, full, opt)
	if err != nil {
		return nil, err
	}
	r.written = len(s.Ops)
	if err := r.play(); err != nil {
		return nil, err
	}
	out := r.out
	out.Input, out.Param, out.schedule = s.String(), param, s
	out.Trace = out.model()
	out.compareWithTextbook(opt)
	out.Server = innodbserver.Describe(p, params).String()
	out.Notes = append(notesOn(s, full, out.Steps), out.Notes...)
	if !p.WaitClauses && slices.ContainsFunc(s.Ops, func(op schedule.Op) bool { return op.Wait != schedule.Wait }) {
		out.Notes = append(out.Notes, fmt.Sprintf("NOWAIT, SKIP LOCKED and WAIT have no effect under %s.", p.Name))
	}
	return out, nil
}

// notesOn says what was made of s for running it.
func notesOn(s, full *schedule.Schedule, steps []Step) []string {
	var notes, names []string
	for i := len(s.Ops); i < len(full.Ops); i++ {
		if slices.ContainsFunc(steps, func(step Step) bool { return step.op == i }) { // its transaction has got that far
			names = append(names, full.Ops[i].Txn.String())
		}
	}
	if names != nil {
		notes = append(notes, "Implicit commit at the end of the schedule: "+strings.Join(names, ", ")+".")
	}
	share := slices.ContainsFunc(s.Ops, func(op schedule.Op) bool { return op.Lock == schedule.ForShare })
	if share {
		notes = append(notes, "FOR SHARE reads run as plain reads.")
	}
	scan := slices.ContainsFunc(s.Ops, func(op schedule.Op) bool { return op.Lock == schedule.ForUpdate && op.Kind == schedule.Scan })
	if scan {
		notes = append(notes, "A range read FOR UPDATE runs as one read FOR UPDATE per item in the range.")
	}
	return notes
}
