package cli

import (
	"strings"
	"testing"

	"interleave/sim"
)

// shortRun returns the output of simulate run for short runs.
func shortRun(flags string) (stdout, stderr string) {
	stdout, stderr, _ = command(sim.Run, "", strings.Fields("run --replication quorum --warmup 500ms "+flags)...)
	return stdout, stderr
}

func TestAGivenSkewComesFirst(t *testing.T) {
	const runs = "--protocol 2pl,to --requests 100 "
	zipfianFirst := func(text string) bool { return strings.Index(text, "zipfian") < strings.Index(text, "uniform") }
	text, _ := shortRun(runs + "--distribution uniform,zipfian --theta 0.9")
	stored, _ := shortRun(runs + "--distribution uniform,zipfian --theta 0.9 --format json")
	report, _, _ := command(nil, stored, "report", "-")
	byDefault, _ := shortRun(runs)
	if !zipfianFirst(text) || !zipfianFirst(report) || zipfianFirst(stored) || zipfianFirst(byDefault) {
		t.Errorf("want Zipfian keys first only in the first two, and not in JSON:\n%s%s%s", text, report, byDefault)
	}
	longestBar := func(title string) int {
		_, rows, _ := strings.Cut(text, title+"\n")
		best, _, _ := strings.Cut(rows, "\n")
		return strings.Count(best, "█")
	}
	if n := longestBar("(theta 0.9)"); n == 0 || n != longestBar("uniform keys") {
		t.Errorf("want a full bar in each configuration:\n%s", text)
	}
}

func TestAStarvedClassIsStatedOnce(t *testing.T) {
	stored, _, _ := command(sim.Run, "", strings.Fields("run --format json --protocol 2pl,mv2pl,occ,mvto --keys 1000 --distribution uniform "+
		"--classes oltp:11:ops=4;report:1:ops=100,read=1 --dedicated-clients --replication quorum")...)
	text, _, _ := command(nil, stored, "report", "-")
	below := text[strings.LastIndex(text, "\n\n")+2:]
	if strings.Count(below, "\n") > 4 || strings.Count(below, "occ") != 1 || !strings.Contains(below, "no request of class report") {
		t.Errorf("want at most four lines below the table, which name occ once:\n%s", text)
	}
}

func TestADepartureIsShownIfItCanChangeTheWinner(t *testing.T) {
	for flags, want := range map[string]bool{
		"--protocol occ,2pl --distribution uniform": false, "--protocol occ,2pl --distribution uniform --details": true,
		"--protocol occ,to --distribution zipfian --theta 1.2": true, "--protocol occ,to --distribution zipfian": false,
		"--protocol occ,2pl --distribution zipfian": false, // there is no winner
	} {
		if text, _ := shortRun("--requests 3000 " + flags); strings.Contains(text, "departure: occ") != want {
			t.Errorf("%s: want the departure: %v, in\n%s", flags, want, text)
		}
	}
}

func TestOverloadIsDescribedInItsOwnTerms(t *testing.T) {
	for _, c := range []struct{ flags, want, not string }{
		{"--rate 3000 --max-open 30 --requests 500", "of its requests at --max-open", "abandoned"},
		{"--rate 100 --fault none --fault surge=3:clients@1s+1s --duration 3s", "no faults", "lost"},
		{"--deadline 12ms --requests 50 --until p99>1us", "goodput", "throughput"},
	} {
		text, _ := shortRun("--protocol 2pl --distribution uniform " + c.flags)
		if text = oneLine(text); !strings.Contains(text, c.want) || strings.Contains(text, c.not) {
			t.Errorf("%s: want %q and not %q in %s", c.flags, c.want, c.not, text)
		}
	}
}
