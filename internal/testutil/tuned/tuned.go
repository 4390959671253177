// Package tuned is imported by tests that spend most of their time in simulations. It gives their
// process the runtime settings of the simulate command.
package tuned

import "interleave/internal/base/process"

func init() { process.Tune() }
