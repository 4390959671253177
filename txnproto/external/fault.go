package external

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"

	"interleave/internal/base/lazyregexp"
)

// machineFault is the first failure of a child or a compiler that may be the machine's.
var machineFault atomic.Pointer[error]

// MachineFault returns the first failure in this process that need not recur on another machine or day, or nil. The result of a
// test is then no evidence against the protocol.
func MachineFault() error {
	if err := machineFault.Load(); err != nil {
		return *err
	}
	return nil
}

// fault has the words in which the system, the runtimes and the compilers report such a failure.
type fault struct {
	cause   string
	pattern func() *regexp.Regexp
}

var refusal = fault{"its confinement has refused an operation", lazyregexp.New(`Permission denied|Operation not permitted|Invalid cross-device link|AccessDeniedException`)}

var faults = []fault{
	{"another program has ended it", lazyregexp.New(`^signal: (killed|terminated|hangup|interrupt)|(Killed|Terminated) signal terminated|terminated with signal (9|15)|^exit status (129|130|137|143)`)},
	{"the machine lacks a resource", lazyregexp.New(`(?i)no space left on device|not enough space on the disk|disk quota exceeded|input/output error|too many open files in system|can't start new thread|unable to create native thread`)},
	{"the language is too old", lazyregexp.New(`this is Python [\d.]+: want|UnsupportedClassVersionError|unrecognized command.line option .-std=`)},
	{"the submission lacks a module or a file", lazyregexp.New(`ModuleNotFoundError: |FileNotFound|NoSuchFileException|fatal error: .*(No such file or directory|file not found)|error: package \S+ does not exist|error while loading shared libraries`)},
}

// noteFailure looks for a fault in the report of a failure that this process has not caused.
func (c *supervised) noteFailure(report string) {
	all := faults
	if c.sandbox != nil {
		all = append(slices.Clip(all), refusal)
	}
	for line := range strings.Lines(report) {
		for _, f := range all {
			if f.pattern().MatchString(line) {
				machineFault.CompareAndSwap(nil, new(fmt.Errorf("%s: %s", f.cause, strings.TrimSpace(line))))
			}
		}
	}
}
