package spec

import (
	"slices"
	"time"

	"interleave/internal/base/message"
	"interleave/txnproto"
)

// This file has the costs of single-threaded stages; see txnproto.Stage.
//
// The defaults are the times of the work that these threads do for every transaction in the authors' implementations:
// a sequencer decodes, encodes and frees it, and a scheduler decodes and frees it.
// For Detock's message with ten writes of 100 bytes, Protocol Buffers 3.21 for C++ took 3.4µs to decode, 1.2µs to
// encode and 1.6µs to free on an AMD EPYC.

func cpuSequenceField() Field {
	return stageField(txnproto.CPUSequence, "sequencer", Field{
		Default: "6µs", Help: "CPU time per transaction on the single thread of a shard's sequencer",
	}, func(r *Run) *time.Duration { return &r.CPUSequence })
}

func cpuScheduleField() Field {
	return stageField(txnproto.CPUSchedule, "scheduler", Field{
		Default: "5µs",
		help:    message.Sprintf("CPU time per transaction on the single thread of a shard's scheduler, which also spends %v per lock", message.Setting("cpu-check")),
	}, func(r *Run) *time.Duration { return &r.CPUSchedule })
}

// stageField completes the field of a cost that only the protocols with such a stage have.
func stageField(cost txnproto.StageCost, stage string, f Field, p func(*Run) *time.Duration) Field {
	f.Name, f.Group, f.omitDefault, f.alternatives = string(cost), groupCluster, true, usualValues
	f.requires = []requirement{{setting: "protocol", want: "a protocol with a " + stage + " thread, such as calvin", met: func(r *Run) bool {
		return slices.ContainsFunc(r.stages(), func(s txnproto.Stage) bool { return s.Cost == cost })
	}}}
	return durationField(f, p)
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
