//go:build slow

package cli

import (
	"regexp"
	"strings"
	"testing"
)

func TestRareClassThatStarvesSolvesNoExercise(t *testing.T) {
	const settings = "protocol=occ&distribution=zipfian&theta=0.9&classes=short:9:ops=4%3Blong:1:ops=40&replication=quorum&requests=2000&warmup=100ms"
	c, card := judgeEverywhere(t, settings, "starved<=5%")
	reading := c.Outcomes[0].Readings[3]
	if card.Text != "Goal not met" || !strings.HasSuffix(card.Values, "of class long") || reading.Value <= 0.05 {
		t.Errorf("got %+v beside %+v", card, reading)
	}
	if out, _, _ := command(shared, "", "run", "--link", settings); !regexp.MustCompile(`(?m)^occ .*s +` + reading.Text + ` `).MatchString(out) {
		t.Errorf("want the card's %s in the table:\n%s", reading.Text, out)
	}
	if _, overall := judgeEverywhere(t, settings, "starved_overall<=5%"); strings.Contains(overall.Values, "class") {
		t.Errorf("got %+v", overall)
	}
}
