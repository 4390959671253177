package txnproto

import (
	"fmt"
	"slices"
)

// Stage is a step that one thread of a shard's leader performs for every transaction, such as Calvin's scheduler.
// It limits the shard's throughput however many CPUs the node has. List it in Protocol.Stages, and call
// [Stage.Process] for each transaction:
//
//	var scheduler = txnproto.Stage{Name: "scheduler", Cost: txnproto.CPUSchedule}
//	…
//	tx.Turn = scheduler.Process(host, len(tx.Claims))
//
// A run reports the utilization of each stage, and names a saturated one as its bottleneck. The cost check requires
// that every transaction that commits writes has passed through each stage at least once.
type Stage struct {
	Name string    // a noun in lower case, unique within the protocol
	Cost StageCost // if empty, the stage spends only the time of its checks
}

// StageCost is the name of the setting that gives a stage's CPU time per transaction.
type StageCost string

// The costs of a stage. Several stages can have the same one.
const (
	CPUSequence StageCost = "cpu-sequence"
	CPUSchedule StageCost = "cpu-schedule"
	CPUApply    StageCost = "cpu-apply" // is a time per row, so call Process for each row
)

// Process queues one transaction behind the stage's earlier ones on h's shard. The transaction takes the stage's
// cost, and --cpu-check for each of the given checks, which Process adds to Work.Checks. That time is also CPU time
// of the node. A stage that the protocol does not list takes only the time of the checks.
//
// Process delays nothing by itself. Store the result in Txn.Turn to delay the replies to a branch, or wait for
// Turn.Done with a timer. If Turn.Work is 0, there is nothing to wait for.
func (s Stage) Process(h Host, checks int) Turn {
	if h, ok := h.(StageHost); ok {
		return h.InStage(s, checks)
	}
	return h.InTurn(checks)
}

// StageHost is a Host that has a thread for each stage, as the hosts of a cluster do. Protocols call
// [Stage.Process], which also works with any other host.
type StageHost interface {
	Host
	// InStage implements Stage.Process.
	InStage(s Stage, checks int) Turn
}

// checkStages reports a stage that has no name of its own, or an unknown cost.
func checkStages(stages []Stage) error {
	costs := []StageCost{"", CPUSequence, CPUSchedule, CPUApply}
	for i, s := range stages {
		if s.Name == "" || slices.ContainsFunc(stages[:i], func(earlier Stage) bool { return earlier.Name == s.Name }) {
			return fmt.Errorf("stage %d has the name %q: want one that is unique and not empty", i+1, s.Name)
		}
		if !slices.Contains(costs, s.Cost) {
			return fmt.Errorf("stage %s has the cost %q: want one of %q", s.Name, s.Cost, costs)
		}
	}
	return nil
}
