//go:build slow

package cli

import (
	"strings"
	"testing"

	"interleave/sim"
)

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
