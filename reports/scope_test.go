package reports

import (
	"slices"
	"strings"
	"testing"
)

// sweepAnswer compares two protocols. Scenes marked * have a significant leader; / separates
// the values of several settings.
func sweepAnswer(settings, scenes string) *answer {
	a := &answer{heads: strings.Split(settings, "/")}
	a.width = Width
	for text := range strings.SplitSeq(scenes, ",") {
		label, leads := strings.CutSuffix(text, "*")
		other := 100.0
		if leads {
			other = 50
		}
		a.scenes = append(a.scenes, scene{strings.Split(label, "/"), []contestant{
			contender("to", "serializable", 100, 1), contender("2pl", "serializable", other, 1),
		}})
	}
	return a
}

func TestHeadlineCoversExactlyItsScenes(t *testing.T) {
	for _, c := range []struct {
		settings, scenes string
		want             []string
	}{
		{"distribution", "zipfian 0.7*,zipfian 0.9*,zipfian 0.8", []string{"theta 0.7", "theta 0.8", "theta 0.9"}},
		{"distribution", "uniform,zipfian 0.9*,zipfian 0.2,zipfian 0,zipfian 0.7*", []string{"uniform keys and theta 0–0.2", "theta 0.7–0.9"}},
		{"distribution", "uniform,hotspot,latest 0.5,latest 0.8,zipfian 0.8*", []string{"uniform keys, hotspot keys and latest keys (theta 0.5–0.8)", "zipfian keys (theta 0.8)"}},
		{"think", "1s,2ms*,500µs*,30ms", []string{"think 500µs–2ms", "think 30ms–1s"}},
		{"ops/keys", "1/5,1/50,4/5*", []string{"ops 1, keys 5 and for ops 1, keys 50", "ops 4, keys 5"}},
	} {
		a := sweepAnswer(c.settings, c.scenes)
		var got []string
		for _, s := range a.stretches() {
			got = append(got, strings.TrimPrefix(a.scope(s.of...), " for "))
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.scenes, got, c.want)
		}
	}
}

func TestLeaderTablesUseWords(t *testing.T) {
	a := sweepAnswer("ops/keys", "1/5,1/50,4/5*")
	a.scenes[1].contestants[0].runs[0].Unsteady = "too short"
	for text, want := range map[string]string{
		a.count():        "no significant lead 1 not in steady state 1 to 1",
		a.crossTable(20): "1 tie ~ 4 to",
	} {
		if !strings.Contains(strings.Join(strings.Fields(text), " "), want) {
			t.Errorf("want %q in:\n%s", want, text)
		}
	}
}

func TestFailureStatesTheTimeLimitOnce(t *testing.T) {
	r := Result{Verdict: VerdictVirtualTimeBound, Why: "reached --max-virtual-time 5s"}
	if got, want := r.failure(), "timed out: reached --max-virtual-time 5s"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
