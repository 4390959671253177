package runtext

import (
	"slices"
	"strings"

	"interleave/internal/analysis/tally"
	"interleave/internal/render/prose"
	"interleave/reports/result"
)

// Requests that keep aborting are not helped by a longer run, so reports name the reason before any advice.

func mostlyGivenUp(k *result.Class) bool {
	return k.Aborted > 0 && k.GivenUp > k.Committed+k.RolledBack
}

// Uncommitted names the main abort reason if the requests of some class never commit, or are mostly given up.
// Otherwise it returns "". It also returns "" for a failed run, because Result.Why already explains that.
func Uncommitted(r *result.Result) string {
	classes, subject, predicate := r.NeverCommitted(), "no request", " committed"
	if len(classes) == 0 {
		classes, subject, predicate = slices.DeleteFunc(slices.Clone(r.Classes), func(k result.Class) bool { return !mostlyGivenUp(&k) }), "most requests", " were given up"
	}
	var names []string
	aborts := map[string]uint64{}
	for i := range classes {
		names = append(names, classes[i].Name)
		for reason, n := range classes[i].Aborts { // order: sums do not depend on iteration order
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
		subject += " of classes " + prose.JoinAnd(names)
	}
	return subject + predicate + "; " + mainReason(r, aborts)
}

// mainReason names and defines the most frequent of some abort reasons.
func mainReason(r *result.Result, aborts map[string]uint64) string {
	reason := tally.NamesByCount(aborts)[0]
	return "main abort reason: " + reason + " (" + r.DescribeReason(reason) + ")"
}

// Uncommitted describes the runs for which the function Uncommitted returns a text.
func (w *Writer) Uncommitted() []string { return w.Describe(Uncommitted) }

// Describe calls describe for each run, and returns a sentence for each distinct text other than "", with the runs
// to which it applies.
func (w *Writer) Describe(describe func(*result.Result) string) (sentences []string) {
	var texts []string
	runs := map[string][]*result.Result{}
	for _, r := range w.Results {
		if text := describe(r); text != "" {
			if runs[text] == nil {
				texts = append(texts, text)
			}
			runs[text] = append(runs[text], r)
		}
	}
	for _, text := range texts {
		among := strings.TrimSpace(w.among(runs[text], w.Results))
		if among != "" {
			text = among + ": " + text
		}
		sentences = append(sentences, prose.Capitalized(text)+".")
	}
	return sentences
}
