// Package lazyregexp compiles regular expressions on first use, so that they do not slow down the
// start of every command.
package lazyregexp

import (
	"regexp"
	"sync"
)

// New returns a function that returns the compiled expression, and panics if it is invalid.
// It is not inlined, because each call would get its own copy of three closures.
//
//go:noinline
func New(expr string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expr) })
}
