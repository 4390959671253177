package grading

import (
	"fmt"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/memlimit"
)

// memoryWithin returns the limit of a submission in a container. It leaves a third to the grader, so that the submission is
// stopped before the kernel kills either. It has few values, and ignores the machine's free memory, so that it does not vary.
func memoryWithin(container memlimit.Limit) memlimit.Bytes {
	limit := maxMemory
	for container.Source != memlimit.System && limit > container.Available()/3*2 && limit > maxMemory/8 {
		limit /= 2
	}
	return limit
}

var outOfMemory = lazyregexp.New(`exhausted its|MemoryError|bad_alloc`)

// checkMemory returns an error if a submission may have failed only because it had less than maxMemory.
func checkMemory(o *outcome, limit memlimit.Bytes) error {
	if limit < maxMemory && !o.Report.Passed && outOfMemory().MatchString(o.Conclusion) {
		return fmt.Errorf("it has exhausted the %v of memory that this container can spare: want a container of %v", limit, 2*maxMemory)
	}
	return nil
}
