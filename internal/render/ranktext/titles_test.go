package ranktext

import (
	"slices"
	"strings"
	"testing"

	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/reports/result"
)

// sweepOf compares two protocols. Configurations marked * have a significant leader; / separates
// the values of several settings.
func sweepOf(settings, configurations string) *rank.Comparison {
	c := &rank.Comparison{Swept: strings.Split(settings, "/")}
	variant := func(name string, mean float64) rank.Variant {
		r := &result.Result{Isolation: result.Isolation{Promised: "serializable"}}
		return rank.Variant{Name: name, Runs: []*result.Result{r}, Value: result.Interval{Mean: mean, Half: 1}}
	}
	for text := range strings.SplitSeq(configurations, ",") {
		values, leads := strings.CutSuffix(text, "*")
		conf := rank.Configuration{Variants: []rank.Variant{variant("to", 100), variant("2pl", 100)}}
		if leads {
			conf.Variants[1].Value.Mean = 50
		}
		for i, text := range strings.Split(values, "/") {
			v := runset.Value{Setting: c.Swept[i], Text: text}
			if v.Setting == "distribution" {
				v.Keys.Name, v.Keys.Theta, _ = strings.Cut(text, " ")
			}
			conf.Values = append(conf.Values, v)
		}
		c.Configurations = append(c.Configurations, conf)
	}
	return c
}

func TestHeadlineCoversExactlyItsScenes(t *testing.T) {
	for _, c := range []struct {
		settings, confs string
		want            []string
	}{
		{"distribution", "zipfian 0.7*,zipfian 0.9*,zipfian 0.8", []string{"theta 0.7", "theta 0.8", "theta 0.9"}},
		{"distribution", "uniform,zipfian 0.9*,zipfian 0.2,zipfian 0,zipfian 0.7*", []string{"uniform keys and theta 0–0.2", "theta 0.7–0.9"}},
		{"distribution", "uniform,hotspot,latest 0.5,latest 0.8,zipfian 0.8*", []string{"uniform keys, hotspot keys and latest keys (theta 0.5–0.8)", "zipfian keys (theta 0.8)"}},
		{"think", "1s,2ms*,500µs*,30ms", []string{"think 500µs–2ms", "think 30ms–1s"}},
		{"ops/keys", "1/5,1/50,4/5*", []string{"ops 1, keys 5 and for ops 1, keys 50", "ops 4, keys 5"}},
	} {
		a := sweepOf(c.settings, c.confs)
		var got []string
		for _, s := range a.Spans() {
			got = append(got, strings.TrimPrefix(scope(a, s.Configurations...), " for "))
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.confs, got, c.want)
		}
	}
}
