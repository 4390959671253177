// Package findings gathers the caveats and the notes of a comparison into one list, and words that list for the outputs.
// Package finding defines the kinds, and decides their severities.
//
// An output passes the lowest severity that it shows to [List.Lines] or [List.Sentences], and puts the critical findings in
// its headline. A new kind therefore reaches every output without a change to any.
package findings

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/message"
	"interleave/reports/finding"
	"interleave/reports/render/prose"
	"interleave/reports/result/note"
)

// Finding is one statement about a comparison, with its wording.
type Finding struct {
	finding.Finding
	Scope  []string     // the rows that it is about, or nil for the whole comparison
	Remedy note.Changes // the settings that would remove it, if they are known
	Text   string       // includes the scope and the remedy; names may be in backquotes

	// advice ends a sentence with the remedy. It is set for the caveats of a sweep, which has too many to state each in full.
	advice     string
	paraphrase string // replaces Text on a page or in a caption
}

// sentence returns the text with a capital letter and a full stop.
func (f *Finding) sentence() string {
	text := strings.TrimSuffix(cmp.Or(f.paraphrase, f.Text), ".") + departureEffects[f.Note.Args.Effect]
	if f.Note.Category == note.Server { // It begins with a name, which must not be capitalized.
		text = "protocol " + text
	}
	return prose.BindUnits(prose.Capitalized(text)) + "."
}

var departureEffects = map[note.Effect]string{
	note.Handicap: ". Without this difference, it might rank higher", note.Advantage: ". Without this difference, it might rank lower",
}

// List is the findings of a comparison.
type List []Finding

// From returns the findings of at least a severity, the most serious first.
func (l List) From(lowest finding.Severity) List {
	l = slices.DeleteFunc(slices.Clone(l), func(f Finding) bool { return f.Severity < lowest })
	slices.SortStableFunc(l, func(x, y Finding) int { return cmp.Compare(y.Severity, x.Severity) })
	return l
}

// Beside returns the list for an output that has a section of its own for some kinds: the failed runs, or the rows with
// weaker isolation.
func (l List) Beside(sections ...note.Kind) List {
	return slices.DeleteFunc(slices.Clone(l), func(f Finding) bool { return slices.Contains(sections, f.Kind) })
}

// Lines words the findings of at least a severity in plain text.
func (l List) Lines(lowest finding.Severity) (headline, others []string) {
	return l.word(lowest, message.Option("details").String(), func(f *Finding) string { return strings.ReplaceAll(f.Text, "`", "") })
}

// Sentences is like Lines, for a page or a caption.
func (l List) Sentences(lowest finding.Severity) (headline, others []string) {
	return l.word(lowest, "the notes", (*Finding).sentence)
}

// word is Lines or Sentences. details says where the reader finds what is left out.
func (l List) word(lowest finding.Severity, details string, text func(*Finding) string) (headline, others []string) {
	shown := l.From(lowest)
	if lowest > finding.Detail {
		shown = shown.byRemedy()
	}
	if lowest > finding.Info {
		shown = shown.counted(isOfOneProtocol, prose.MaxListed+1, "notes on single protocols", details)
		shown = shown.counted(isDeparture, 2, "departures from published designs", details)
	}
	for _, f := range shown {
		if more := l.omittedLike(&f, lowest); more > 0 {
			f.Text += " " + prose.Unbroken("("+strconv.Itoa(more)+" more in "+details+")")
		}
		if f.Severity == finding.Critical {
			headline = append(headline, text(&f))
		} else {
			others = append(others, text(&f))
		}
	}
	return headline, others
}

// omittedLike counts the notes below a severity for which f stands.
func (l List) omittedLike(f *Finding, lowest finding.Severity) (n int) {
	for i := range l {
		if f.Note.VariesByRun() && l[i].Note.Kind == f.Kind && l[i].Severity < lowest {
			n++
		}
	}
	return n
}

// byRemedy joins the findings of one severity that have the same remedy. The first one is stated in full, except in a
// sweep, where each has only its mark.
func (l List) byRemedy() (joined List) {
	also := map[int]List{}
	for _, f := range l {
		at := slices.IndexFunc(joined, func(o Finding) bool { return slices.Equal(o.Remedy, f.Remedy) && o.Severity == f.Severity })
		if at < 0 || f.Remedy == nil {
			joined = append(joined, f)
			continue
		}
		also[at] = append(also[at], f)
	}
	for i := range joined {
		switch first := &joined[i]; {
		case also[i] == nil:
		case first.advice != "" && first.Severity < finding.Critical:
			first.Text = prose.Capitalized(append(List{*first}, also[i]...).marks()) + first.advice + "."
		default:
			first.Text = strings.TrimSuffix(first.Text, ".") + ". That also remedies: " + also[i].marks() + "."
		}
	}
	return joined
}

// marks lists the marks of the findings with their scopes.
func (l List) marks() string {
	var all []string
	for _, f := range l {
		all = append(all, strings.TrimSuffix(finding.Mark(f.Kind)+" (`"+strings.Join(f.Scope, "`, `")+"`)", " (``)"))
	}
	return strings.Join(all, "; ")
}

func isDeparture(f Finding) bool { return f.Note.Kind == finding.DesignDeparture }

// isOfOneProtocol reports whether f is a note that describes one protocol, and does not say that its values are wrong.
func isOfOneProtocol(f Finding) bool {
	return len(f.Scope) == 1 && slices.Contains([]note.Category{note.Bottleneck, note.ProtocolRemark, note.Server}, f.Note.Category)
}

// counted replaces some notes by one finding that names their protocols, if there are at least so many.
func (l List) counted(selects func(Finding) bool, least int, what, details string) (rest List) {
	var protocols []string
	for _, f := range l {
		if selects(f) {
			protocols = append(protocols, cmp.Or(f.Note.Args.Protocol, strings.Join(f.Scope, ", ")))
		} else {
			rest = append(rest, f)
		}
	}
	if len(protocols) < least {
		return l
	}
	text := strconv.Itoa(len(protocols)) + " " + what + " (" + strings.Join(slices.Compact(protocols), ", ") + "): "
	return append(rest, Finding{Text: text + prose.Unbroken("see "+details)})
}

// Footnotes returns a short line for each finding of at least a severity, as in "Gave up: occ (class long), to".
func (l List) Footnotes(lowest finding.Severity) (lines []string) {
	for _, f := range l.From(lowest) {
		lines = append(lines, strings.TrimSuffix(prose.Capitalized(finding.Mark(f.Kind))+": "+strings.Join(f.Scope, ", "), ": "))
	}
	return slices.Compact(lines)
}

// Notes returns the findings that are notes with a category, which are those on the runs.
func (l List) Notes() (notes []note.Note) {
	for _, f := range l {
		if f.Note.Category != "" {
			notes = append(notes, f.Note)
		}
	}
	return notes
}

// Remedies returns the remedy of each finding, which may be empty.
func (l List) Remedies() (all []note.Changes) {
	for i := range l {
		all = append(all, l[i].Remedy)
	}
	return all
}
