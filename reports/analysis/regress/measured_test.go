package regress

import (
	"testing"

	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestOnlyMeasurementsCanRegress(t *testing.T) {
	run := func(total string, predicted, measured float64) []*result.Result {
		// A second delay makes the network a setting by which runs are matched.
		return append(fake.Fitted("2pl", "1ms", total, predicted, measured), fake.Fitted("2pl", "10ms", "1"+total, 10, 10)...)
	}
	for name, c := range map[string]struct {
		old, new []*result.Result
		worse    bool
	}{
		"lower prediction":  {run("2ms", 400, 100), run("3ms", 200, 100), false},
		"lower measurement": {run("2ms", 400, 100), run("3ms", 400, 50), true},
		"repetitions":       {append(run("2ms", 400, 100), run("4ms", 400, 101)...), append(run("3ms", 400, 101), run("5ms", 400, 100)...), false},
	} {
		rep, err := Compare(c.old, c.new, Uniform(0.05))
		if err != nil {
			t.Fatal(name, err)
		}
		if rep.Worse() != c.worse || rep.Same+rep.Different != len(c.new)/2 || rep.Settings != nil {
			t.Errorf("%s: worse %v, %d runs, changed settings %v", name, rep.Worse(), rep.Same+rep.Different, rep.Settings)
		}
	}
}
