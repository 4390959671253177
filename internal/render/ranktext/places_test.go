package ranktext

import (
	"fmt"
	"strings"
	"testing"

	"interleave/internal/analysis/dimension"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/reports/result"
)

// sweepOf compares two protocols. Configurations marked * have a significant leader; / separates
// the values of several settings.
func sweepOf(settings, configurations string) *rank.Comparison {
	c := &rank.Comparison{Set: &runset.Set{}, Swept: strings.Split(settings, "/")}
	variant := func(name string, mean float64) rank.Variant {
		r := &result.Result{Verdict: result.VerdictOK, Isolation: result.Isolation{Promised: "serializable"}}
		return rank.Variant{Name: name, Runs: []*result.Result{r}, Value: result.Interval{Mean: mean, Half: 1}}
	}
	for text := range strings.SplitSeq(configurations, ",") {
		values, leads := strings.CutSuffix(text, "*")
		conf := rank.Configuration{Variants: []rank.Variant{variant("to", 100), variant("2pl", 100)}}
		if leads {
			conf.Variants[1].Value.Mean = 50
		}
		for i, text := range strings.Split(values, "/") {
			v := dimension.Value{Setting: c.Swept[i], Text: text}
			if v.Setting == "distribution" {
				v.Keys.Name, v.Keys.Theta, _ = strings.Cut(text, " ")
			}
			conf.Values = append(conf.Values, v)
			spec := fmt.Appendf(nil, `{"distribution":%q,"theta":%q}`, v.Keys.Name, v.Keys.Theta)
			c.Results = append(c.Results, &result.Result{Spec: spec})
		}
		c.Configurations = append(c.Configurations, conf)
	}
	return c
}

func TestPlacesCoverExactlyTheirConfigurations(t *testing.T) {
	for _, c := range []struct{ settings, confs, led, tied string }{
		{"distribution", "zipfian 0.7*,zipfian 0.9*,zipfian 0.8", "at theta 0.7 and 0.9", "at 0.8"},
		{"distribution", "uniform,zipfian 0.9*,zipfian 0.2,zipfian 0,zipfian 0.7*", "from theta 0.7 on", "with uniform keys and up to theta 0.2"},
		{"distribution", "uniform,hotspot,latest 0.5,latest 0.8,zipfian 0.8*", "with zipfian keys (theta 0.8)", "with uniform keys and hotspot keys and at latest theta 0.5 and 0.8"},
		{"think", "1s,2ms*,500µs*,30ms", "up to think 2ms", "from 30ms on"},
		{"ops", "1,2*,3*,4*,5,6*,7", "at ops 2 to 4 and 6", "at 1, 5 and 7"},
		{"ops", "1*,2,3*,4,5*,6,7*,8,9*", "in 5 of 9 configurations", "at ops 2, 4, 6 and 8"},
		{"mpl", "0*,4,8", "at mpl unlimited", "up to 8"},
		{"network", "lan*,wan", "with network lan", "with network wan"},
		{"workload-param", "remote=0.1,remote=0.5*,remote=0.9*", "from workload-param remote=0.5 on", "at 0.1"},
		{"ops/keys", "1/5,1/50,4/5*", "at ops 4", "at ops 1"},
		{"ops/keys", "1/5,1/50,4/5*,4/50", "at ops 4 with keys 5", "in 3 of 4 configurations"},
		{"ops/keys/clients", "1/5/8*,1/5/9,1/6/8,2/5/8", "at ops 1 with keys 5 and clients 8", "in 3 of 4 configurations"},
		{"network/ops", "lan/1*,lan/2,wan/1,wan/2", "with network lan and ops 1", "in 3 of 4 configurations"},
		{"workload/keys", "ycsb/100*,bank/10", "with workload ycsb", "with workload bank"},
	} {
		conclusion := sweepOf(c.settings, c.confs).Conclusion()
		p := places{Comparison: conclusion.Comparison}
		if led, tied := p.where(conclusion.Having(rank.Decided)), p.where(conclusion.Having(rank.Tie)); led != " "+c.led || tied != " "+c.tied {
			t.Errorf("%s: got %q and %q, want %q and %q", c.confs, led, tied, c.led, c.tied)
		}
	}
}
