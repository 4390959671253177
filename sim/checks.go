package sim

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"interleave/internal/base/message"
	"interleave/internal/base/registry"
	"interleave/nodes"
	"interleave/reports"
	"interleave/reports/analysis/checklist"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/audit"
	"interleave/txnproto/history"
	"interleave/workloads"
	"interleave/workloads/sql"
)

// finalChecks checks a finished run for everything but isolation. docs/reference/checks.md defines the checks.
type finalChecks struct {
	spec      *spec.Run
	report    *reporter
	cluster   *nodes.Cluster
	workload  txnproto.Workload
	ledger    *audit.Ledger // the programs' reads and writes; nil in a pilot run or a replay
	guarantee string        // the guaranteed isolation level

	// replicated is set if each row has copies that can be compared; see hasCopies.
	replicated       bool
	hasInvariant     bool // some final state would fail the workload's check
	stateChecked     bool // the final state was checked
	stalenessChecked bool // staleness was checked
	invariantSkipped skip // set if a violated invariant does not fail the run, and gives the reason
	// violation is the error from the workload's invariant. It is set only if the broken invariant fails the run.
	violation error
}

// checkState runs the checks that need every commit to have finished. An error means that the
// workload's invariant could not be evaluated.
func (c *finalChecks) checkState() error {
	c.cluster.TakeBackLost()
	if c.ledger != nil {
		c.stateChecked = true
		c.failFindings(c.ledger.Close(nodes.WrittenRows(c.cluster)))
		if n := c.ledger.Unverified(); n > 0 {
			c.report.note(finding.UnverifiedReads, note.Args{Count: uint64(n)})
		}
	}
	if leak := nodes.LeakedRecord(c.cluster); leak != "" {
		c.report.note(finding.LeakedRecord, note.Args{Detail: leak})
	}
	if err := c.cluster.CompareReplicas(); err != nil {
		c.report.fail(reports.VerdictReplicasDiffer, "%v", err)
	}
	if err := c.workload.Check(c.cluster.View()); err != nil {
		if e, ok := errors.AsType[*sql.Error](err); ok && (e.Code == sql.LimitExceeded || e.Code == sql.NotSupported) {
			// The invariant's query has hit a limit of the simulator, which says nothing about the protocol.
			return err
		}
		if c.guarantee == history.NoLevel.String() && !errors.Is(err, workloads.ErrProgram) {
			iso := &c.report.result.Isolation
			iso.Anomalies = append(iso.Anomalies, result.Anomaly{Name: result.BrokenInvariant, Count: 1, Cycle: []string{err.Error()}})
			c.invariantSkipped = skip{result.SkipNoIsolation, "violated, but " + c.spec.Protocol + " guarantees no isolation"}
			return nil
		}
		why := isolationAdvice(c.spec.Protocol, c.guarantee)
		if errors.Is(err, workloads.ErrProgram) {
			why = ""
		}
		c.violation = err
		c.report.fail(reports.VerdictInvariant, "%v%s", err, why)
	}
	return nil
}

// checkMeasurements runs the checks that do not need a final state. It reports the violations that the audit.Ledger
// found during the run, and checks the operational laws of queueing theory, such as the utilization law.
func (c *finalChecks) checkMeasurements() {
	c.failFindings(c.ledger.Findings())
	c.stalenessChecked = c.ledger.MaxStaleness != nil
	c.ledger.Release()
	for _, l := range c.report.result.Laws {
		if !l.OK {
			c.report.fail(reports.VerdictLaw, "%s: expected %v, measured %v", l.Label(), l.Expected, l.Measured)
		}
	}
}

// hasCopies reports whether the run keeps several copies of each row. The model of Raft has only the leader's.
func hasCopies(s *spec.Run, cluster *nodes.Cluster, raftLibrary bool) bool {
	if g := cluster.Config().Geography; g != nil {
		return g.Regions > 1
	}
	return raftLibrary && s.Geography().ReplicasOfShard() > 1
}

// accountable returns a function that reports whether every step of a request must account for its time. Timeouts,
// retransmissions and crashes lose time that no message reports. It returns nil for the protocols of other modules,
// whose interfaces do not oblige them to report their delays.
func (r *run) accountable() func() bool {
	for _, e := range registry.Selected(r.spec.Get) {
		if e.Kind != registry.Workload && !e.Kind.IsPolicy() {
			return nil
		}
	}
	return func() bool { return !nodes.DetectsFailures(r.cluster) }
}

// failFindings fails the run for each violation that the audit.Ledger has found.
func (c *finalChecks) failFindings(f audit.Findings) {
	for _, check := range checklist.Data(f) {
		if check.Status == result.CheckFailed {
			c.report.fail(check.Verdict, "%s", check.Detail)
		}
	}
}

// skip is the reason why a check was skipped. The zero value means that the check ran.
type skip struct {
	reason result.SkipReason
	detail string
}

var noFinalState = skip{result.SkipNoFinalState, "the cluster did not reach a final state"}

func (s skip) of(check string) result.Check {
	return result.Check{Name: check, Status: result.CheckSkipped, Reason: s.reason, Detail: s.detail}
}

// list adds the outcome of each check to the result. progressSkipped is the reason why the progress check was
// skipped, or the zero value if that check ran.
func (c *finalChecks) list(progressSkipped skip) {
	add := func(name string, skipped skip, verdicts ...reports.Verdict) {
		check := result.Check{Name: name, Status: result.CheckPassed}
		if i := slices.IndexFunc(verdicts, func(v reports.Verdict) bool { return c.report.failures[v] != "" }); i >= 0 {
			check.Status, check.Verdict, check.Detail = result.CheckFailed, verdicts[i], c.report.failures[verdicts[i]]
		} else if skipped.reason != "" {
			check = skipped.of(name)
		}
		c.report.result.Checks = append(c.report.result.Checks, check)
	}
	var always, unchecked, unsettled skip
	if !c.spec.Check {
		unchecked = skip{result.SkipDisabled, message.Sprintf("%v is off", message.Setting("check")).String()}
	}
	if !c.stateChecked {
		unsettled = noFinalState
	}
	add(result.IsolationCheck, unchecked, reports.VerdictIsolation)
	add(result.ReadsCheck, always, reports.VerdictWrongRead)
	if c.stalenessChecked {
		add(checklist.StalenessCheck, always, reports.VerdictStaleRead)
	}
	add(checklist.WritesCheck, always, reports.VerdictWrongWrite)
	add(checklist.DurabilityCheck, unsettled, reports.VerdictDurability)
	add(checklist.ExactlyOnceCheck, always, reports.VerdictExactlyOnce)
	add(checklist.AtomicityCheck, unsettled, reports.VerdictAtomicity)
	if c.replicated {
		add(result.ReplicasCheck, unsettled, reports.VerdictReplicasDiffer)
	}
	if c.hasInvariant {
		add(result.InvariantCheck, cmp.Or(unsettled, c.invariantSkipped), reports.VerdictInvariant)
	}
	c.report.result.Checks = append(c.report.result.Checks, c.costCheck())
	if c.report.hasFaults {
		verdicts := []reports.Verdict{reports.VerdictUnrecovered, reports.VerdictLivelocked}
		// A stall during the measurement fails the progress check, even if the cluster recovered later.
		if progressSkipped.reason == "" {
			verdicts = append(verdicts, reports.VerdictStalled, reports.VerdictDeadlocked)
		}
		add(result.ProgressCheck, progressSkipped, verdicts...)
	}
}

// isolationAdvice returns text that blames a broken invariant on the isolation level, or "" if the level is at least
// serializable.
func isolationAdvice(protocol, level string) string {
	if level == history.Serializable.String() || level == history.StrictSerializable.String() {
		return ""
	}
	return fmt.Sprintf(". %s guarantees only %s, under which concurrent transactions can violate an invariant that each preserves alone: use locking reads or serializable isolation", protocol, level)
}
