package spec

import (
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

func isStageCost(setting string) bool {
	return setting == string(txnproto.CPUSequence) || setting == string(txnproto.CPUSchedule)
}
