package runtext

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/names"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// Writer describes the runs of a set. It names each run by the settings that vary in the set.
type Writer struct {
	*runset.Set
	prose.Printer
}

// Name names a run in a sentence, by its protocol and its values of the varying settings.
func (w *Writer) Name(r *result.Result) string {
	name := label.ProtocolInText(r)
	if r.Row != nil {
		name = w.Label(r)[0]
	}
	if w.VariesKeys {
		name += " under " + label.Keys(runset.DistributionOf(r))
	}
	for _, n := range w.Varying {
		if v := r.Setting(n); v != "" {
			name += ", " + names.Shown(n) + " " + v
		}
	}
	return name
}

// Name names a run in a sentence, by its protocol and key distribution.
func Name(r *result.Result) string {
	if keys := label.KeysOf(r); keys != "" {
		return r.Settings().ProtocolLabel + " under " + keys
	}
	return r.Settings().ProtocolLabel
}

// NameAmong is like Name, but adds the other settings that distinguish r from the rest of the results.
func NameAmong(results []*result.Result, r *result.Result) string {
	name := Name(r)
	if len(results) > 1 {
		for _, n := range runset.New(results).Varying {
			if v := r.Setting(n); v != "" {
				if n != "param" { // the value of param already has the form name=value
					v = names.Shown(n) + " " + v
				}
				name += ", " + v
			}
		}
	}
	return name
}

// ClassName names a run, and the class if the run has several.
func (w *Writer) ClassName(r *result.Result, k *result.Class) string {
	if len(r.Classes) > 1 {
		return w.Name(r) + ", class " + k.Name
	}
	return w.Name(r)
}

// Among returns a phrase that identifies a subset of the runs, such as " for protocol occ". It returns "" if the
// subset is all the runs.
func (w *Writer) Among(some, all []*result.Result) string {
	protocols := runset.Protocols(some)
	other := func(r *result.Result) bool { return !slices.Contains(protocols, r.Settings().ProtocolLabel) }
	switch {
	case len(some) == len(all):
		return ""
	case len(some) == len(slices.DeleteFunc(slices.Clone(all), other)) && len(protocols) <= prose.MaxListed:
		return " for " + NameProtocols(protocols)
	case len(some) == 1:
		return " for " + w.Name(some[0])
	default:
		return " in " + prose.OfAll(len(some), len(all), "runs") + ", such as " + w.Name(some[0])
	}
}

// NameProtocols lists protocols after the word "protocol" or "protocols", so that a name such as "to" is not read as
// an ordinary word of the sentence.
func NameProtocols(protocols []string) string {
	if len(protocols) == 1 {
		return "protocol " + protocols[0]
	}
	return "protocols " + prose.JoinAnd(protocols)
}

// QualifiedLabel is like Label, but appends the qualifier, such as " (stored procedures)", to the protocol's
// name. It is for the tables that compare throughput.
func (w *Writer) QualifiedLabel(r *result.Result) []string {
	cells := w.Label(r)
	cells[0] += w.Qualifier(r)
	return cells
}

// Table starts a table whose first columns identify the runs.
func (w *Writer) Table(heads ...string) *layout.Table {
	return LabelledTable(w.LabelHeads(), heads...)
}

// LabelledTable starts a table whose rows are named by the values of settings.
func LabelledTable(settings []string, heads ...string) *layout.Table {
	settings = names.AllShown(settings)
	g := &layout.Table{Heads: slices.Concat(settings, heads), Names: len(settings)}
	for _, name := range settings {
		if slices.Contains([]string{"protocol", "distribution", "param", "workload-param"}, name) {
			name = "" // the value explains itself
		}
		g.Labels = append(g.Labels, name)
	}
	return g
}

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
		among := strings.TrimSpace(w.Among(runs[text], w.Results))
		if among != "" {
			text = among + ": " + text
		}
		sentences = append(sentences, prose.Capitalized(text)+".")
	}
	return sentences
}
