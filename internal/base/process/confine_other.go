//go:build !unix

package process

import "errors"

// CanConfine reports whether Confine works on this operating system.
const CanConfine = false

// Confine fails, because this system has no limit on open files.
func Confine() error { return errors.ErrUnsupported }
