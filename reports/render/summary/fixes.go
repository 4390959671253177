package summary

import (
	"io"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/steady"
	"interleave/reports/finding"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// WriteFixes writes a table of fixes, best first; all[0] must be the baseline. deadlocking names the
// fixes that can deadlock. It returns the name of the recommended fix, or "" if none works or none is
// needed.
func WriteFixes(w io.Writer, protocol string, all []rank.Fix, deadlocking []string, width int) (best string, err error) {
	s := layout.StylerFor(w)
	ranked := rank.Fixes(all, deadlocking)
	undecided := rank.UndecidedFix(all, deadlocking)
	var conclusion string
	switch first := &ranked[0]; {
	case first.Right && steady.Of(first.Result).BacklogGrows(), !first.Right && slices.ContainsFunc(all, func(c rank.Fix) bool { return rank.InconclusiveVerdict(c.Result.Verdict) }):
		conclusion = s.Bad("No fix is both correct and stable:") + " try a lower load or a longer run."
	case !first.Right:
		conclusion = s.Bad("No fix gives a correct result.")
	case undecided != "":
		conclusion = "Too short to tell: " + first.Name + " is correct and stable, but " + undecided + " may be better. Use more --requests."
		if first.Name != all[0].Name {
			best = first.Name
		}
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
	notes.Wrap("correct: ", "the --invariant query returned true or, without one, the history was serializable. A longer run (--requests) may find rarer anomalies.")
	notes.Wrap("retry rate: ", "the share of attempts that aborted.")
	if first := firstScriptError(all); first != "" {
		notes.Wrap("failed: ", "scripts ended by a non-retryable error, including the warm-up. More than a serial run explains is incorrect. First error: "+input.Printable(first))
	}
	if deadlocking != nil {
		notes.Wrap("can deadlock: ", strings.Join(deadlocking, ", ")+".")
	}
	for _, c := range all {
		if rank.Approximates(c, all[0]) {
			notes.Wrap("", c.Name+": approximated by protocol "+c.Result.Settings().ProtocolLabel+", so it ranks last among the correct results.")
		}
	}
	if slices.ContainsFunc(all, func(c rank.Fix) bool { return steady.Of(c.Result).NotSteady() }) {
		notes.Wrap(prose.UnsteadyMark+": ", "not in steady state.")
	}
	if server, found := note.Find(all[0].Result.NoteDetails, finding.ModelledServer); found {
		notes.Lines("", server.Text)
	}
	for _, caveat := range fixCaveats(ranked, all[0]) {
		notes.Lines("", input.Printable(caveat))
	}
	notes.Line("")
	notes.Wrap("", conclusion)
	_, err = io.WriteString(w, fixesTable(s, protocol, ranked).Text(width)+"\n"+notes.String())
	return best, err
}

// fixCaveats returns each caveat once, for the fixes that run under the baseline's protocol. If a caveat applies
// to only some of these fixes, its text names them.
func fixCaveats(all []rank.Fix, baseline rank.Fix) (texts []string) {
	all = slices.DeleteFunc(slices.Clone(all), func(c rank.Fix) bool { return rank.Approximates(c, baseline) })
	var distinct []result.Note
	fixes := map[string][]string{}
	for _, c := range all {
		for _, n := range c.Result.NoteDetails {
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
		if names := fixes[n.Text]; len(names) < len(all) && n.Kind == finding.Unmodelled {
			n.Text = "caveat (" + strings.Join(names, ", ") + "): " + n.Args.Detail
		}
		texts = append(texts, n.Text)
	}
	return texts
}

func fixesTable(s layout.Styler, protocol string, ranked []rank.Fix) *layout.Table {
	t := &layout.Table{Heads: []string{"fix (" + protocol + ")", "correct", "txn/s", "retry rate", "p99 latency"}, Names: 1}
	failures := firstScriptError(ranked) != ""
	if failures {
		t.Heads = append(t.Heads, "failed")
	}
	for _, c := range ranked {
		r, correct := c.Result, s.Bad("no")
		if c.Right {
			correct = s.Good("yes")
		} else if r.Verdict == result.VerdictCutShort {
			correct = s.Bad("interrupted")
		} else if rank.InconclusiveVerdict(r.Verdict) {
			correct = s.Bad(label.Verdict(r.Verdict))
		}
		cells := []string{c.Name, correct, prose.MarkUnsteady(steady.Of(r).NotSteady(), units.Rate(r.Throughput)), units.Share(r.AbortRatio), prose.OrDash(r.Committed, units.Time(r.Latency.P99NS))}
		if failures {
			failed, _ := note.Find(r.NoteDetails, finding.Errors)
			cells = append(cells, strconv.FormatUint(failed.Args.Count, 10))
		}
		t.Add(cells...)
	}
	return t
}

func firstScriptError(all []rank.Fix) string {
	for _, c := range all {
		if failed, found := note.Find(c.Result.NoteDetails, finding.Errors); found {
			return failed.Args.Detail
		}
	}
	return ""
}
