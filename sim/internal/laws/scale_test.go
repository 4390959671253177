package laws

import (
	"fmt"
	"regexp"
	"strings"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/sim/spec"
)

// scaledTime finds constants of time that no setting reaches. A factor of 10 would leave most of them negligible.
func scaledTime(t *trial) {
	r := t.runs(t.draw())[0]
	if _, err := rng.ParseDist(r.Network); err != nil { // the times of a preset cannot be scaled
		r = t.vary(r, "network=lognormal:200µs,0.2")
	}
	if r.Replication != "none" { // the first election precedes the run, and has a time limit of its own
		r = t.vary(r, "replication=quorum", "initial-leaders=preset")
	}
	// The library's commit timeout is a known constant. Its empty requests take places only in a limited pipeline.
	if r.Uses("rpcs-in-flight") {
		r = t.vary(r, "rpcs-in-flight=0")
	}
	factor := pick(t, 1000, 0.01)
	if r.CPUOp.Mean() < 10*time.Microsecond { // virtual time has a resolution of one nanosecond
		factor = 1000
	}
	t.agree(fmt.Sprintf("scaling all times by %v", factor), r, t.vary(r, scaledValues(r, factor)...), factor)
}

var durations = regexp.MustCompile(`([0-9.]+(ns|us|µs|ms|s|m|h))+\b`)

// scaledValues returns flags that multiply every time of r by factor, and divide every rate by it.
func scaledValues(r spec.Run, factor float64) (flags command) {
	for _, flag := range valuesOf(r) {
		scaled := durations.ReplaceAllStringFunc(flag, func(text string) string {
			d, _ := time.ParseDuration(text) // the pattern matches only durations
			return time.Duration(float64(d) * factor).String()
		})
		if scaled != flag && !strings.HasPrefix(flag, "sql=") {
			flags = append(flags, scaled)
		}
	}
	bandwidth := r.Bandwidth
	if bandwidth == spec.Unset {
		net, _ := r.Geography().Topology() // the run is valid
		bandwidth = net.BytesPerSecond
	}
	return flags.with(
		fmt.Sprintf("bandwidth=%.0f", float64(bandwidth)/factor),
		fmt.Sprintf("disk-bandwidth=%.0f", float64(r.DiskBandwidth)/factor),
		fmt.Sprint("rate=", r.Rate/factor),
	)
}
