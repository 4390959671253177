//go:build !(linux && (amd64 || arm64))

package sandbox

import (
	"fmt"
	"os/exec"
)

// Check returns an error, because this system has no sandbox.
func Check() error { return fmt.Errorf("%w: that needs Linux on amd64 or arm64", ErrUnavailable) }

// Start fails like Check.
func (*Sandbox) Start(*exec.Cmd) (watch func() Excess, _ error) { return nil, Check() }
