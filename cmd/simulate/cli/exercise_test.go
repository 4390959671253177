package cli

import (
	"math/rand/v2"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"interleave/cmd/internal/webwatch"
	"interleave/internal/testutil/suite"
)

// advice is the end of a reason, in which the command line names a flag and the web UI a field.
var advice = regexp.MustCompile(`; (use|set|clear) .*`)

// judgeEverywhere checks that the card of a link's only run, run --link and --require agree on a goal of one condition.
func judgeEverywhere(t *testing.T, settings, goal string) (*webwatch.Comparison, webwatch.CardGrade) {
	t.Helper()
	link := settings + "&goal=" + url.QueryEscape(goal) + "&free=protocol"
	c, err := webwatch.Compare(t.Context(), link)
	if err != nil {
		t.Fatalf("%s: %v", link, err)
	}
	card := c.Summary.Grade.Cards[0]
	_, value, _ := strings.Cut(oneLine(card.Values), ": ")
	wantCode := map[string]int{"Goal met": 0, "Goal not met": 1, "Inconclusive": 3}[card.Text]
	if value == "" || strings.Contains(value, "--") || c.Summary.Grade.Solved != (wantCode == 0) {
		t.Errorf("%s: the card has %+v under %q", link, card, c.Summary.Grade.Verdict)
	}
	for _, args := range [][]string{{"run", "--link", link}, {"run", "--link", settings, "--require", goal}} {
		_, errs, code := command(shared, "", args...)
		if want := ": " + advice.ReplaceAllString(value, ";"); code != wantCode || !strings.Contains(oneLine(errs), want) {
			t.Errorf("%q: exit %d, want %d and %q in:\n%s", args, code, wantCode, want, errs)
		}
	}
	return c, card
}

func TestCardGivesTheReasonOfItsVerdict(t *testing.T) {
	const base = "protocol=occ&distribution=uniform&replication=quorum&warmup=20ms&requests=300&seed=1"
	c, _ := judgeEverywhere(t, base+"&keys=50", "abort_ratio<100%")
	rounded := c.Summary.Grade.Cards[0].Values[len("abort rate: "):]
	for _, c := range []struct{ settings, goal, want string }{
		{"&keys=50", "abort_ratio=" + rounded, `^Goal not met abort rate: ` + rounded + ` \(0\.\d+\)$`},
		{"&keys=50&max-attempts=2", "p99<10s", `^Goal not met p99 latency: .*, but that is too low: .* of the requests failed$`},
		{"&keys=50&rate=150&clients=2", "p99<10s", `^Inconclusive p99 latency: .*, but a longer run may give more$`},
	} {
		if _, card := judgeEverywhere(t, base+c.settings, c.goal); !regexp.MustCompile(c.want).MatchString(oneLine(card.Text + " " + card.Values)) {
			t.Errorf("%+v: got %+v", c, card)
		}
	}
}

func TestExerciseAdvisesOnlyFreeSettings(t *testing.T) {
	const link = "protocol=occ&distribution=uniform&replication=quorum&warmup=20ms&requests=300&keys=50&rate=150&clients=2&goal=p99<10s&free="
	for free, advised := range map[string]bool{"backoff,mpl": false, "backoff,requests": true} { // order: independent cases
		if _, errs, code := command(shared, "", "run", "--link", link+free); code != exitInconclusive || strings.Contains(errs, "--requests") != advised {
			t.Errorf("%s: exit code %d:\n%s", free, code, errs)
		}
	}
}

func TestCardHasFollowUpRuns(t *testing.T) {
	_, card := judgeEverywhere(t, "protocol=2pl&distribution=uniform&replication=quorum&ops=1&clients=4&requests=200", "max<8ms")
	if !strings.HasSuffix(card.Values, "(follow-up: mean of 3 seeds)") {
		t.Errorf("%+v", card)
	}
}

func TestRandomExercisesHaveOneVerdict(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	one := func(choices ...string) string { return choices[r.IntN(len(choices))] }
	verdicts := map[string]int{}
	for range suite.Choose(t, 6, 40) {
		settings := "replication=quorum&warmup=20ms&requests=300&distribution=uniform&protocol=" + one("2pl", "occ", "to", "2pl-nowait") +
			"&keys=" + one("20", "200", "5000") + one("", "&classes=short:9:ops=2%3Blong:1:ops=12") +
			one("", "&clients=60", "&rate=150", "&rate=3000&clients=8", "&max-attempts=2", "&deadline=30ms", "&phases=a:200ms%3Bb:200ms:read=0.1")
		if strings.Contains(settings, "phases") {
			settings = strings.Replace(settings, "&requests=300", "", 1)
		}
		_, card := judgeEverywhere(t, settings, one(
			"throughput>=100", "throughput>=1500", "abort_ratio<=10%", "abort_ratio<=90%", "p99<=30ms", "p99<=5s", "mean<1s", "starved<=1%", "starved_count=0", "late<50%"))
		verdicts[card.Text]++
	}
	if len(verdicts) < suite.Choose(t, 2, 3) {
		t.Errorf("the exercises have only the verdicts %v", verdicts)
	}
	t.Log(verdicts)
}
