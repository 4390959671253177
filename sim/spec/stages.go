package spec

import (
	"slices"
	"time"

	"interleave/internal/base/message"
	"interleave/txnproto"
)

// This file has the costs of single-threaded stages; see txnproto.Stage.

func cpuSequenceField() Field {
	return durationField(Field{
		Name: string(txnproto.CPUSequence), Group: groupCluster, alternatives: usualValues,
		Help: "CPU time per transaction on the single thread of a shard's sequencer",
	}, func(r *Run) *time.Duration { return &r.CPUSequence })
}

func cpuScheduleField() Field {
	return durationField(Field{
		Name: string(txnproto.CPUSchedule), Group: groupCluster, alternatives: usualValues,
		help: message.Sprintf("CPU time per transaction on the single thread of a shard's scheduler, which also spends %v per lock", message.Setting("cpu-check")),
	}, func(r *Run) *time.Duration { return &r.CPUSchedule })
}

// hasStage reports whether the run's protocol has a stage with this cost.
func (r *Run) hasStage(cost txnproto.StageCost) bool {
	return slices.ContainsFunc(r.stages(), func(s txnproto.Stage) bool { return s.Cost == cost })
}

func isStageCost(setting string) bool {
	return setting == string(txnproto.CPUSequence) || setting == string(txnproto.CPUSchedule)
}

// stages returns the stages that the run's protocol declares.
func (r *Run) stages() []txnproto.Stage {
	p, ok := txnproto.ProtocolNamed(r.Protocol)
	if !ok {
		return nil
	}
	if p.Adapt != nil {
		p = r.controller(p)
	}
	return p.Stages
}
