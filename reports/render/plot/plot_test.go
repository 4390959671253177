package plot

import (
	"math"
	"testing"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/metric"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func values(setting string, texts ...string) (all []dimension.Value) {
	for _, text := range texts {
		all = append(all, dimension.Value{Setting: setting, Text: text})
	}
	return all
}

// An interval that ended at the end of its axis would read as a narrower one.
func TestAxesHoldIntervals(t *testing.T) {
	var e Extent
	e.Add(result.Interval{Mean: 0.00373, Half: 0.00224})
	e.Add(result.Interval{Mean: 0.0001, Half: 0.00005})
	for _, unit := range []metric.Unit{metric.Rate, metric.Share, metric.Time} {
		if s := e.Scale(unit, true, 5, 0, 100); s.To < 0.00597 || s.From > 0.00005 || s.Logarithmic != (unit == metric.Time) {
			t.Errorf("unit %v: got the axis %+v", unit, s)
		}
	}
	e.Add(result.Interval{Mean: 0.5, Half: 4})
	if s := e.Scale(metric.Share, true, 5, 0, 100); s.From != 0 || s.To != 1 {
		t.Errorf("a share of 0.5 ± 4 has an axis from %v to %v", s.From, s.To)
	}
}

func TestLinearScalingIsAStraightLine(t *testing.T) {
	for setting, wantLog := range map[string]bool{"machines": false, "shards": false, "cpus": false, "clients": true, "warehouses": true} {
		xs := values(setting, "2", "4", "8", "16", "32")
		var e Extent
		for _, x := range xs {
			e.Add(result.Interval{Mean: 1000 * x.Position().Magnitude})
		}
		e.AddGrowth(xs, 2000, 32000)
		x, y := NewXScale(xs, 0, 1), e.Scale(metric.Rate, true, 6, 0, 1)
		slope := func(i int) float64 {
			return (y.At(1000*xs[i].Position().Magnitude) - y.At(2000)) / (x.Of(xs[i]) - x.Of(xs[0]))
		}
		if math.Abs(slope(1)-slope(4)) > 1e-9 || x.Logarithmic != wantLog {
			t.Errorf("%s: the slope changes from %v to %v; logarithmic: %v", setting, slope(1), slope(4), x.Logarithmic)
		}
	}
}

func TestSaturatingThroughputStartsAtZero(t *testing.T) {
	for last, wantLog := range map[float64]bool{799: false, 800: true} {
		var e Extent
		e.Add(result.Interval{Mean: 100})
		e.Add(result.Interval{Mean: last})
		e.AddGrowth(values("clients", "2", "4", "8", "16", "32"), 100, last)
		if got := e.Scale(metric.Rate, true, 6, 0, 1).Logarithmic; got != wantLog {
			t.Errorf("growth from 100 to %v for 16 times the clients: logarithmic is %v", last, got)
		}
	}
}

func TestUnlimitedLiesBeyondTheNumbers(t *testing.T) {
	for _, xs := range [][]dimension.Value{values("mpl", "2", "4", "8", "0"), values("mpl", "4", "0"), values("rate", "100", "900", "0")} {
		s := NewXScale(xs, 0, 100)
		if last := s.Of(xs[len(xs)-1]); last < s.End+10 || last > 100 || s.Of(xs[len(xs)-2]) > s.End {
			t.Errorf("%v: the last value is at %v, and the numbers end at %v", xs, last, s.End)
		}
	}
}

func TestCensoredStarvationHasNoValue(t *testing.T) {
	run := func(censored bool) *result.Result {
		r := fake.Run("d", 100, 1)
		r.Starvation = &result.Starvation{Censored: censored}
		return r
	}
	if _, ok := Starvation.Of([]*result.Result{run(false), run(false)}); !ok {
		t.Error("runs that are long enough have no starved share")
	}
	if _, ok := Starvation.Of([]*result.Result{run(false), run(true)}); ok {
		t.Error("a censored run has a starved share")
	}
}

func TestWantedScale(t *testing.T) {
	for _, c := range []struct {
		wanted dimension.Scale
		lowest float64
		log    bool
	}{{"", 50, false}, {dimension.Log, 50, true}, {dimension.Log, 0, false}, {"", 1, true}, {dimension.Linear, 1, false}} {
		e := Extent{Wanted: c.wanted}
		e.Add(result.Interval{Mean: c.lowest})
		e.Add(result.Interval{Mean: 100})
		if s := e.Scale(metric.Time, true, 6, 0, 1); s.Logarithmic != c.log || s.From > c.lowest {
			t.Errorf("%+v: got %+v", c, s)
		}
	}
}
