// Package stepwise executes a textbook schedule under a protocol, one operation at a time, and reports whether
// each operation was granted, blocked or aborted.
//
//	s, err := schedule.Parse("r1(x) r2(x) w1(x) w2(x) c1 c2")
//	r, err := stepwise.Run("2pl", map[string]string{"victim": "oldest"}, s, stepwise.Options{})
//	fmt.Print(r.Report())
//
// Each transaction of the schedule is the program of its own client. The clients, the host and the controller are
// those of a full simulation, on one node without replication. The steps are recorded from the calls between the
// host and the controller or, under a system such as spanner, from the messages between the clients and the cluster.
// The comment of the type execution follows an operation through the code.
package stepwise

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/protofile"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/calltrace"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/schedule"
	"interleave/workloads/sql/innodbserver"
)

// Options say how a schedule is run. The zero value is valid.
type Options struct {
	// Retry restarts an aborted transaction after a pause of StepTime, for at most 20 attempts.
	Retry bool
	// Explain keeps the controller's state after each operation.
	Explain bool
	// State keeps the locks, timestamps, versions and waits after each step in Result.Trace.
	State bool
	// PrivateWrites keeps the writes of the protocol none private until the commit, as those of a protocol in a file are.
	// Otherwise none writes in place, and so executes the schedule exactly as it is written.
	PrivateWrites bool
	// Calls, unless nil, receives the calls of a protocol in a file, even if one of them fails.
	Calls *calltrace.Log
}

// StepTime is the time between two operations of a schedule without times. It is long
// enough for all effects of an operation, and shorter than any timeout.
const StepTime = time.Millisecond

// maxAttempts bounds the attempts of a transaction under Options.Retry.
const maxAttempts = 20

// Run executes s under a protocol. Each transaction of s is the program of its own client, on one node without
// replication, under the real controller. A system such as spanner also runs its own commit protocol and services.
//
// Operations are submitted in the order of s: each after the previous one has been answered or has blocked, or at
// its time if s has times. A blocked transaction holds back its later operations, and submits them at once when it
// resumes. The value of a write is computed from what its transaction has read. A transaction begins, and draws its
// timestamp, at its first operation. One without a commit or an abort commits after the schedule. Declared
// timestamps replace the drawn ones; see [TimestampUse].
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
	if p.Leaderless {
		return nil, fmt.Errorf("protocol: %s commits by a quorum of replicas, and a schedule runs on one node: use simulate run or simulate explain", p.Name)
	}
	if execmode.NeedsFullReplication(p) {
		return nil, fmt.Errorf("protocol: %s needs a replica in each of several regions, and a schedule runs on one node: use simulate run, or calvin", p.Name)
	}
	if p.System != nil {
		if param, params, err = systemParams(p, param, params, s); err != nil {
			return nil, err
		}
	}
	p = p.Under(params)
	if p.Name == "none" && !opt.PrivateWrites {
		p = withWritesInPlace(p)
	}
	if s.Timestamps != nil && slices.ContainsFunc(s.Txns(), func(t schedule.Txn) bool { return s.Timestamp(t) == 0 }) {
		return nil, fmt.Errorf("schedule: timestamps %v: want one above 0 for every transaction, or none", s.Timestamps)
	}
	full := s.Completed(schedule.CommitAtEnd)
	if len(full.Ops) > schedule.MaxOps {
		return nil, fmt.Errorf("schedule: %d operations including implicit commits: want at most %d", len(full.Ops), schedule.MaxOps)
	}
	if opt.Explain && protofile.Named(p.Name) != nil {
		opt.Calls = cmp.Or(opt.Calls, &calltrace.Log{})
		defer explainBug(opt.Calls)
	}
	r, err := newExecution(p, params, full, opt)
	if err != nil {
		return nil, err
	}
	r.inputOps = len(s.Ops)
	if err := r.play(); err != nil {
		return nil, err
	}
	out := r.result
	out.Input, out.schedule = s.String(), s
	out.Param = param
	out.Trace = out.model()
	out.compareWithTextbook(opt)
	out.Server = innodbserver.Describe(p, params).String()
	out.Notes = append(notesOn(s, full, out.Steps), out.Notes...)
	if opt.Calls != nil && opt.Calls.IsFull() {
		out.Notes = append(out.Notes, calltrace.Omitted)
	}
	if !p.WaitClauses && slices.ContainsFunc(s.Ops, func(op schedule.Op) bool { return op.Wait != schedule.Wait }) {
		out.Notes = append(out.Notes, fmt.Sprintf("NOWAIT, SKIP LOCKED and WAIT have no effect under %s.", p.Name))
	}
	return out, nil
}

// notesOn reports how the run departs from s as it is written. full is s with its implicit commits.
func notesOn(s, full *schedule.Schedule, steps []Step) []string {
	var notes, names []string
	for i := len(s.Ops); i < len(full.Ops); i++ {
		if slices.ContainsFunc(steps, func(step Step) bool { return step.op == i }) { // its transaction has reached it
			names = append(names, full.Ops[i].Txn.String())
		}
	}
	if names != nil {
		notes = append(notes, "Implicit commit at the end of the schedule: "+strings.Join(names, ", ")+".")
	}
	readsForShare := slices.ContainsFunc(s.Ops, func(op schedule.Op) bool { return op.Lock == schedule.ForShare })
	if readsForShare {
		notes = append(notes, "FOR SHARE reads run as plain reads.")
	}
	scansForUpdate := slices.ContainsFunc(s.Ops, func(op schedule.Op) bool { return op.Lock == schedule.ForUpdate && op.Kind == schedule.Scan })
	if scansForUpdate {
		notes = append(notes, "A range read FOR UPDATE runs as one read FOR UPDATE per item in the range.")
	}
	return notes
}
