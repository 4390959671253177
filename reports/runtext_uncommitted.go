package reports

import (
	"slices"
	"strings"

	"interleave/internal/analysis/tally"
)

// Requests that keep aborting are not helped by a longer run, so reports name the reason before any advice.

func mostlyGivenUp(k *Class) bool { return k.Aborted > 0 && k.GivenUp > k.Committed+k.RolledBack }

// uncommittedText names the main abort reason if the requests of some class never commit, or are mostly given
// up. It is "" otherwise, and for a failed run, whose Why explains it.
func uncommittedText(r *Result) string {
	classes, subject, predicate := r.NeverCommitted(), "no request", " committed"
	if len(classes) == 0 {
		classes, subject, predicate = slices.DeleteFunc(slices.Clone(r.Classes), func(k Class) bool { return !mostlyGivenUp(&k) }), "most requests", " were given up"
	}
	var names []string
	aborts := map[string]uint64{}
	for i := range classes {
		names = append(names, classes[i].Name)
		for reason, n := range classes[i].Aborts { // order: sums
			aborts[reason] += n
		}
	}
	switch {
	case tally.Sum(aborts) == 0 || r.Verdict.Failed():
		return ""
	case len(classes) == len(r.Classes):
	case len(classes) == 1:
		subject += " of class " + names[0]
	default:
		subject += " of classes " + joinAnd(names)
	}
	return subject + predicate + "; " + mainReason(r, aborts)
}

// mainReason names and defines the most frequent of some abort reasons.
func mainReason(r *Result, aborts map[string]uint64) string {
	reason := tally.NamesByCount(aborts)[0]
	return "main abort reason: " + reason + " (" + r.reasonHelp(reason) + ")"
}

// uncommitted has a sentence for each distinct Uncommitted of the runs.
func (c *runWriter) uncommitted() (sentences []string) {
	var texts []string
	runs := map[string][]*Result{}
	for _, r := range c.results {
		if text := uncommittedText(r); text != "" {
			if runs[text] == nil {
				texts = append(texts, text)
			}
			runs[text] = append(runs[text], r)
		}
	}
	for _, text := range texts {
		among := strings.TrimSpace(c.among(runs[text], c.results))
		if among != "" {
			text = among + ": " + text
		}
		sentences = append(sentences, capitalized(text)+".")
	}
	return sentences
}
