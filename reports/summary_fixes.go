package reports

import (
	"io"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/base/note"
	"interleave/internal/base/units"
)

// writeFixes is WriteCures given the names of the fixes that can deadlock, even if they did
// not in their runs. It prefers the others.
func writeFixes(w io.Writer, protocol string, all []Cure, deadlocking []string, width int) (best string, err error) {
	s := layout.StylerFor(w)
	ranked := rankCures(all, deadlocking)
	var conclusion string
	switch first := &ranked[0]; {
	case first.Right && first.Result.Unstable, !first.Right && slices.ContainsFunc(all, func(c Cure) bool { return inconclusiveVerdict(c.Result.Verdict) }):
		conclusion = s.Bad("No fix is both correct and stable:") + " try a lower load or a longer run."
	case !first.Right:
		conclusion = s.Bad("No fix gives a correct result.")
	case first.Name == all[0].Name:
		conclusion = s.Good("No fix needed:") + " the baseline is correct and no fix is significantly better."
	default:
		best = first.Name
		conclusion = "Recommended fix: " + s.Good(best)
		if all[0].Right {
			conclusion += " (the baseline is also correct)"
		}
	}
	var notes layout.Text
	notes.Wrap("correct: ", "the --holds invariant held or, without --holds, the history was serializable. A longer run (--requests) may find rarer anomalies.")
	notes.Wrap("retry rate: ", "the share of attempts that aborted.")
	if first := firstScriptError(all); first != "" {
		notes.Wrap("failed: ", "scripts ended by a non-retryable error, including the warm-up. More than a serial run explains is incorrect. First error: "+input.Printable(first))
	}
	if deadlocking != nil {
		notes.Wrap("can deadlock: ", strings.Join(deadlocking, ", ")+".")
	}
	for _, c := range all {
		if approximates(c, all[0]) {
			notes.Wrap("", c.Name+": approximated by protocol "+c.Result.Setting("protocol")+", so it ranks last among the correct results.")
		}
	}
	if slices.ContainsFunc(all, func(c Cure) bool { return c.Result.Unsteady != "" }) {
		notes.Wrap(unsteadyMark+": ", "not in steady state.")
	}
	if server, found := note.Find(all[0].Result.TypedNotes(), note.ModelledServer); found {
		notes.Lines("", server.Text)
	}
	for _, caveat := range cureCaveats(ranked, all[0]) {
		notes.Lines("", input.Printable(caveat))
	}
	notes.Line("")
	notes.Wrap("", conclusion)
	_, err = io.WriteString(w, curesTable(s, protocol, ranked).Text(width)+"\n"+notes.String())
	return best, err
}

// cureCaveats has each caveat once, with the fixes that it applies to unless these are all that run
// under the baseline's protocol.
func cureCaveats(all []Cure, baseline Cure) (texts []string) {
	all = slices.DeleteFunc(slices.Clone(all), func(c Cure) bool { return approximates(c, baseline) })
	var distinct []Note
	fixes := map[string][]string{}
	for _, c := range all {
		for _, n := range c.Result.TypedNotes() {
			if n.Category != note.Caveat {
				continue
			}
			if fixes[n.Text] == nil {
				distinct = append(distinct, n)
			}
			fixes[n.Text] = append(fixes[n.Text], c.Name)
		}
	}
	for _, n := range distinct {
		if names := fixes[n.Text]; len(names) < len(all) {
			n.Text = n.For(strings.Join(names, ", "))
		}
		texts = append(texts, n.Text)
	}
	return texts
}

func curesTable(s layout.Styler, protocol string, ranked []Cure) *layout.Table {
	t := &layout.Table{Heads: []string{"fix (" + protocol + ")", "correct", "txn/s", "retry rate", "p99 latency"}, Names: 1}
	failures := firstScriptError(ranked) != ""
	if failures {
		t.Heads = append(t.Heads, "failed")
	}
	for _, c := range ranked {
		r, correct := c.Result, s.Bad("no")
		if c.Right {
			correct = s.Good("yes")
		} else if r.Verdict == VerdictCutShort {
			correct = s.Bad("interrupted")
		} else if inconclusiveVerdict(r.Verdict) {
			correct = s.Bad(verdictLabel(r.Verdict))
		}
		cells := []string{c.Name, correct, doubted(r.Unsteady != "", units.Rate(r.Throughput)), units.Share(r.AbortRatio), ofCommits(r.Committed, units.Time(r.Latency.P99NS))}
		if failures {
			failed, _ := note.Find(r.TypedNotes(), note.ScriptFailures)
			cells = append(cells, strconv.FormatUint(failed.Args.Count, 10))
		}
		t.Add(cells...)
	}
	return t
}

func firstScriptError(all []Cure) string {
	for _, c := range all {
		if failed, found := note.Find(c.Result.TypedNotes(), note.ScriptFailures); found {
			return failed.Args.Detail
		}
	}
	return ""
}
