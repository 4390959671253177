//go:build long

package cli

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"interleave/reports/analysis/tunereport"
	"interleave/sim"
)

const onQuorum = " --replication quorum --check=false"

// In runs of 200,000 requests, p99 is about 60 ms at 658 arrivals/s. At 700/s, most such runs exceed 100 ms, although
// the first seed does not. The fixed length halves the time of the test.
func TestUntilGivesALoadThatHolds(t *testing.T) {
	args := append(strings.Fields("--protocol 2pl --distribution zipfian --rate 350 --warmup 100ms --requests 35000"+onQuorum), "--until", "p99 > 100ms")
	if l := limitsOf(t, sim.Run, args...)[0]; !l.Confirmed || l.Load < 600 || l.Load > 675 {
		t.Errorf("limit %+v, want a confirmed load from 600 to 675", l)
	}
}

func TestTuneFindsWhatLongRunsFind(t *testing.T) {
	const timeouts = "--protocol 2pl-timeout --distribution zipfian --vary lock-timeout --budget 40"
	for _, c := range []struct {
		flags    string
		least    float64  // throughput
		settings []string // The winner has one of them.
		mayWarn  bool     // The user has fixed the length.
	}{
		// The default has 715/s. Runs of the best configurations need more than the minimum window.
		{"--protocol 2pl --distribution zipfian", 1350, []string{"commit=coordinator-log"}, false},
		// The neighbours 4 and 12 have under 475/s.
		{"--protocol 2pl --keys 200 --distribution uniform --vary mpl,victim --budget 40", 490, []string{"mpl=6", "mpl=8"}, false},
		// The neighbours 1ms and 10ms have about 805/s.
		{timeouts, 830, []string{"lock-timeout=3ms"}, false},
		{timeouts + " --requests 4800", 830, []string{"lock-timeout=3ms"}, true},
	} {
		out, errs, code := command(sim.Run, "", strings.Fields("tune --format json "+c.flags+onQuorum)...)
		var report tunereport.Report
		if err := json.Unmarshal([]byte(out), &report); err != nil || code != exitOK {
			t.Fatalf("%s: exit %d, %v: %s", c.flags, code, err, errs)
		}
		b := report.Best[0]
		found := slices.ContainsFunc(strings.Fields(b.Tuned.Settings), func(s string) bool { return slices.Contains(c.settings, s) })
		if throughput := b.Tuned.Metrics["throughput"].Mean; b.Status != tunereport.Improved || !found || throughput < c.least {
			t.Errorf("%s: %q is %s at %.0f/s, want one of %q at %.0f/s or more", c.flags, b.Tuned.Settings, b.Status, throughput, c.settings, c.least)
		}
		if !c.mayWarn && (len(report.Caveats) > 0 || b.Unproven != "") {
			t.Errorf("%s: caveats %+v, unproven %q", c.flags, report.Caveats, b.Unproven)
		}
	}
}

// Both 2pl-waitdie and 2pl-woundwait starve no request, at about 1,700/s. The others stay below 90% of that.
func TestTuneRecommendsOneConfiguration(t *testing.T) {
	const line = `tune --protocol 2pl,2pl-waitdie,2pl-woundwait,2pl-nowait --classes "short:9:ops=2;long:1:ops=20" --distribution zipfian ` +
		`--theta 0.9 --minimize long.starved --subject-to "throughput >= 90%" --vary backoff --vary retry --budget 80 --format json`
	out, errs, code := command(sim.Run, "", words(t, line+onQuorum)...)
	report, err := tunereport.Read([]byte(out))
	if err != nil || code != exitOK {
		t.Fatalf("exit %d, %v: %s", code, err, errs)
	}
	if c := report.RecommendationIn(""); c.Protocol != "2pl-woundwait" || c.Settings != "" || report.Best[0].Status.Acceptable() {
		t.Errorf("got %+v, and 2pl is %s", c, report.Best[0].Status)
	}
}
