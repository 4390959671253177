package rank

import (
	"testing"

	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

func fix(name string, throughput float64, options ...option) Fix {
	r := run("postgres", throughput, options...)
	return Fix{Name: name, Right: !r.Verdict.Failed(), Result: r}
}

func aborting(ratio, half float64) option {
	return func(r *result.Result) { r.AbortRatio, r.Confidence.AbortRatio.Half = ratio, half }
}

// order concatenates the names of the ranked fixes. The fix d can deadlock.
func order(all ...Fix) (text string) {
	for _, f := range Fixes(all, []string{"d"}) {
		text += f.Name
	}
	return text
}

func TestFixOfAnIncorrectBaseline(t *testing.T) {
	base := fix("0", 9000, incorrect)
	unstable := fix("u", 300, func(r *result.Result) { r.Evidence().Backlog.Grows = true })
	want(t, "axu0", order(base, unstable, Fix{"x", true, run("ssi", 200)}, fix("a", 100)))
	want(t, "a0", order(base, fix("a", 9001, incorrect)))
	want(t, "ab0 ba0", order(base, fix("a", 950), fix("b", 1000)), order(base, fix("a", 949), fix("b", 1000)))
	want(t, "ad0 da0 d0", order(base, fix("d", 1000), fix("a", 250)), order(base, fix("d", 1000), fix("a", 249)), order(base, fix("d", 1)))
	retrying := fix("a", 1000, aborting(0.5, 0))
	want(t, "ba0 ab0", order(base, retrying, fix("b", 950)), order(base, retrying, fix("b", 949)))
}

func TestFixMustImproveOnACorrectBaseline(t *testing.T) {
	want(t, "0a a0", order(fix("0", 950), fix("a", 1000)), order(fix("0", 949), fix("a", 1000)))
	noisy := fix("0", 1000, within(300))
	want(t, "0a a0", order(noisy, fix("a", 1500, within(400))), order(noisy, fix("a", 1501, within(400))))
	unknown := fix("0", 1000, unsteady)
	want(t, "0a a0", order(unknown, fix("a", 1199)), order(unknown, fix("a", 1201)))
	retrying := fix("0", 1000, aborting(0.101, stats.NoInterval))
	want(t, "0a a0", order(retrying, fix("a", 950)), order(retrying, fix("a", 951, aborting(0, stats.NoInterval))))
	want(t, "0a", order(fix("0", 1000, aborting(0.1, 0)), fix("a", 1000)))
	retrying = fix("0", 1000, aborting(0.8, 0.3))
	want(t, "0a a0", order(retrying, fix("a", 1000, aborting(0.31, 0.4))), order(retrying, fix("a", 1000, aborting(0.29, 0.4))))
}

func TestInconclusiveVerdicts(t *testing.T) {
	is := InconclusiveVerdict
	want(t, "true true true", is(result.VerdictLivelocked), is(result.VerdictVirtualTimeBound), is(result.VerdictCutShort))
	want(t, "false false", is(result.VerdictOK), is(result.VerdictIsolation))
}
