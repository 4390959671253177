// Package checklist converts the findings of the checkers to the fields of a result, for simulated and measured runs alike.
package checklist

import (
	"slices"
	"strings"

	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/audit"
	"interleave/txnproto/history"
	"interleave/workloads"
)

// The checks that package result does not name. The comments of both sets appear in the manual.
const (
	StalenessCheck   = "staleness"    // a committed transaction has missed no write that is older than its staleness bound
	WritesCheck      = "writes"       // an installed version has the value that the program wrote or computed
	ExactlyOnceCheck = "exactly-once" // no shard installs an attempt twice, and no committed transaction is executed again
	AtomicityCheck   = "atomicity"    // an attempt installs all of its writes or none, nothing else, and nothing if it was reported as aborted
	DurabilityCheck  = "durability"   // every write of an acknowledged commit is installed, and the final state is the initial one plus the newest installed versions
)

// Outcome returns a check that has failed with the given verdict, or that has passed if violation is empty.
func Outcome(name string, verdict result.Verdict, violation string) result.Check {
	if violation == "" {
		return result.Check{Name: name, Status: result.CheckPassed}
	}
	return result.Check{Name: name, Status: result.CheckFailed, Verdict: verdict, Detail: violation}
}

// Data returns the outcomes of the data checks. The most likely root cause comes first: a wrong write, for example,
// also leads to wrong reads.
func Data(f audit.Findings) []result.Check {
	return []result.Check{
		Outcome(WritesCheck, result.VerdictWrongWrite, string(f.Writes)),
		Outcome(ExactlyOnceCheck, result.VerdictExactlyOnce, string(f.ExactlyOnce)),
		Outcome(AtomicityCheck, result.VerdictAtomicity, string(f.Atomicity)),
		Outcome(DurabilityCheck, result.VerdictDurability, string(f.Durability)),
		Outcome(result.ReadsCheck, result.VerdictWrongRead, string(f.Reads)),
		Outcome(StalenessCheck, result.VerdictStaleRead, string(f.Staleness)),
	}
}

// Anomalies returns the smallest example of each kind of anomaly in a history.
func Anomalies(h *history.Result) (all []result.Anomaly) {
	counts := map[history.Kind]history.Count{}
	for _, c := range h.Counts {
		counts[c.Kind] = c
	}
	shown := map[history.Kind]bool{}
	for i := range h.Anomalies {
		a := &h.Anomalies[i]
		if shown[a.Kind] {
			continue
		}
		shown[a.Kind] = true
		lines := strings.Split(strings.TrimRight(a.Explain(), "\n"), "\n")
		all = append(all, result.Anomaly{Name: a.Kind.String(), Count: uint64(counts[a.Kind].N), Cycle: lines, AtLeast: counts[a.Kind].AtLeast, Prohibited: h.Prohibits(a)})
	}
	return all
}

// Inconsistent reports whether a history has lost writes, or versions that nobody wrote. That fails a run even if its
// protocol guarantees no isolation.
func Inconsistent(h *history.Result) bool {
	return slices.ContainsFunc(h.Counts, func(c history.Count) bool { return c.Kind == history.Inconsistent && c.N > 0 })
}

// HasInvariant reports whether the workload's Check can fail.
func HasInvariant(w txnproto.Workload) bool {
	switch w := w.(type) {
	case *workloads.FuncWorkload:
		return w.Holds != nil
	case interface{ HasInvariant() bool }:
		return w.HasInvariant()
	default:
		return true
	}
}
