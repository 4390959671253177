package cli

import (
	"regexp"
	"strings"
	"testing"

	"interleave/sim"
)

// FoundationDB aborts a transaction that is older than five seconds, and these take six.
func TestAbortReasonPrecedesAdvice(t *testing.T) {
	const (
		run     = "run --jobs 1 --protocol foundationdb --distribution uniform --replication quorum "
		all     = "--ops 7 --read 1 --workload-param op-think=1s --clients 2 "
		classes = "--classes short:50:ops=2;long:1:ops=7,op-think=1s --think 200ms --clients 8 "
	)
	advice := regexp.MustCompile(`\b(try|use|increase|trace with) `)
	for flags, subject := range map[string]string{
		all + "--duration 60s":                      "committed no request;",
		all + "--duration 60s --details":            "committed no request;",
		all + "--duration 40s --rate 1":             "committed no request;",
		all + "--requests 20":                       "no request completed",
		all + "--requests 20 --max-attempts 2":      "no request completed",
		all + "--max-virtual-time 30s":              "near livelock",
		classes + "--duration 30s":                  "committed no request of class long",
		classes + "--requests 300":                  "no request of class long committed",
		classes + "--requests 500 --max-attempts 2": "committed no request of class long",
	} {
		out, _, _ := command(sim.Run, "", strings.Fields(run+flags)...)
		first := advice.Split(oneLine(out), 2)[0]
		if !strings.Contains(first, subject) || !strings.Contains(first, "reason: transaction-too-old") {
			t.Errorf("%s: want %q and the reason before any advice:\n%s", flags, subject, out)
		}
		if regexp.MustCompile(`longer run|(more|use) --requests|increase --duration`).MatchString(oneLine(out)) {
			t.Errorf("%s: a longer run cannot help:\n%s", flags, out)
		}
	}
	wantOutput(t, "run --protocol occ --distribution uniform --replication quorum --keys 2 --ops 2 --rmw 1 --max-attempts 1 --requests 500",
		exitOK, "occ abandoned 99% of its requests", "abort reason: pending")
}
