package spec

import (
	"time"

	"interleave/internal/base/units"
)

// This file has the settings of a network that loses packets.

const (
	lossRecoveryName = "loss-recovery"
	recoveryFast     = "fast"
	recoveryTimeout  = "timeout"

	retransmitTimeoutName = "retransmit-timeout"
	maxRetransmitTimeout  = time.Minute
)

func lossRecoveryField() Field {
	return choiceField(Field{
		Name: lossRecoveryName, Group: groupCluster, alternatives: usualValues,
		Choices: oneOf(recoveryFast, recoveryTimeout),
		Help:    "when a lost message is retransmitted: fast (one round trip after its link's next message, or else at the timeout; later messages wait for it) or timeout (only then; the default up to version 0.5)",
	}, func(r *Run) *string { return &r.LossRecovery })
}

func retransmitTimeoutField() Field {
	f := durationField(Field{
		Name: retransmitTimeoutName, Group: groupCluster, alternatives: usualValues, Min: float64(time.Microsecond),
		Want: "a duration such as 200ms, from 1µs to " + units.Duration(maxRetransmitTimeout),
		Help: "minimum retransmission timeout, to which a link's round trip is added; the default is that of Linux",
	}, func(r *Run) *time.Duration { return &r.RetransmitTimeout })
	set := f.set
	f.get = unsetIfZero(f.get, "0s")
	f.set = func(r *Run, s string) error {
		if v, err := f.parse(s); err == nil && v.Duration > maxRetransmitTimeout {
			return f.invalid(s)
		}
		return set(r, s)
	}
	return f
}
