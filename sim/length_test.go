package sim_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/sim"
)

// skewed executes a run on zipfian keys, with space-separated settings and the usual pilot run.
func skewed(t *testing.T, settings string) *reports.Result {
	t.Helper()
	return runWithOptions(t, specOf(t, strings.Fields("replication=quorum distribution=zipfian check=false "+settings)...)[0], sim.Options{})
}

func TestExtensionIsBounded(t *testing.T) {
	if r := skewed(t, "protocol=to theta=0"); r.WarmupNS > 100e6+2*r.Latency.MaxNS || r.Committed != 2000 {
		t.Errorf("an uncontended run was extended to %d ns and %d requests", r.WarmupNS, r.Committed)
	}
	// Three seconds of virtual time are enough for the minimum number of requests. The automatic extension of the
	// window must therefore stop early, instead of failing the run at max-virtual-time.
	mustBeOK(t, skewed(t, "protocol=to max-virtual-time=3s"))
}

func TestRareClassIsSampledOrNoted(t *testing.T) {
	const mix = "protocol=2pl theta=0 classes=common:999:ops=2;rare:1:ops=4"
	if r := skewed(t, mix); r.Classes[1].Committed < 10 || len(r.Notes) > 0 {
		t.Errorf("%d rare requests, notes %q", r.Classes[1].Committed, r.Notes)
	}
	if r := skewed(t, mix+" requests=1000"); !strings.Contains(strings.Join(r.Notes, ";"), "too short for class rare") {
		t.Errorf("notes %q", r.Notes)
	}
}

// crowded has few operations and a slow network, so that a run with many clients is cheap.
const crowded = "ops=2 network=uniform:1ms,2ms clients=100 "

func TestSteadyRunIsShortened(t *testing.T) {
	const settings = crowded + "protocol=2pl theta=0 "
	short, full := skewed(t, settings), skewed(t, settings+"shorten=false")
	if short.WarmupNS > 400e6 || short.Committed != 2000 || full.WarmupNS < 800e6 || full.Committed != 4000 || len(short.Notes) > 0 {
		t.Errorf("%d requests after %d ns, and %d after %d ns at full length; notes %q", short.Committed, short.WarmupNS, full.Committed, full.WarmupNS, short.Notes)
	}
	if half := short.Confidence.Throughput.Half; math.Abs(short.Throughput-full.Throughput) > half {
		t.Errorf("throughput is %g ± %g, but %g at full length", short.Throughput, half, full.Throughput)
	}
	if fixed := skewed(t, fmt.Sprintf("%swarmup=%dns requests=%d", settings, short.WarmupNS, short.Committed)); fixed.Digest != short.Digest {
		t.Error("giving the chosen lengths explicitly makes another run")
	}
}
