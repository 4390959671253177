package clienthook

import "interleave/internal/base/message"

// Pausing is a workload with think times inside its transactions.
type Pausing interface {
	// IgnoredPauses returns the think times that are set, but that no transaction can reach.
	IgnoredPauses() []IgnoredPause
}

// IgnoredPause is a think time of a workload that never takes effect.
type IgnoredPause struct {
	Name string // such as "op-think"
	Why  message.Message
}
