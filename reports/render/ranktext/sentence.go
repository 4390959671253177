package ranktext

import (
	"slices"
	"strings"

	"interleave/reports/analysis/rank"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
)

// Wording adapts a conclusion to the place where it is shown. The zero value suits a chart with a legend of full names.
type Wording struct {
	// ShortNames adds each protocol's registered name in backquotes, for text beside a table that uses those names.
	ShortNames bool
	// Context opens the first sentence, as in "at contention 0.9". It is for a setting that the results do not vary.
	Context string

	ofValues bool // the variants are values of settings; see rank.Choice
	asRows   bool // a variant has only the short name that it has in a map
}

// besideTable is the wording of the terminal and the HTML report, whose tables use the registered names.
var besideTable = Wording{ShortNames: true}

// Phrase is a piece of a sentence.
type Phrase struct {
	Text     string `json:"text"`
	Protocol string `json:"protocol,omitempty"` // if set, Text is the full name of this protocol, or the name of its row
}

// Sentence is text in which the names of protocols are separate phrases, so that a page can emphasize them.
type Sentence []Phrase

// String returns the plain text.
func (s Sentence) String() (text string) {
	for _, p := range s {
		text += p.Text
	}
	return text
}

// plain returns a sentence without names.
func plain(text string) Sentence { return Sentence(nil).add(text) }

// add returns s followed by the text.
func (s Sentence) add(text string) Sentence {
	if text == "" {
		return s
	}
	return append(slices.Clip(s), Phrase{Text: text})
}

// capitalized returns s with a capital letter, unless it starts with a name that is always in lower case, such as etcd.
func (s Sentence) capitalized() Sentence {
	s = slices.Clone(s)
	if first := &s[0]; first.Protocol == "" {
		first.Text = prose.Capitalized(first.Text)
	} else if first.Text == label.ProtocolName(first.Protocol) {
		first.Text = label.ProtocolTitle(first.Protocol)
	}
	return s
}

// join joins items with a separator, which is last before the last item.
func join(items []Sentence, separator, last string) (s Sentence) {
	for i, item := range items {
		switch i {
		case 0:
		case len(items) - 1:
			s = s.add(last)
		default:
			s = s.add(separator)
		}
		s = append(s, item...)
	}
	return s
}

// joinClauses joins clauses that may have lists of their own.
func joinClauses(clauses []Sentence) Sentence {
	if len(clauses) > 2 {
		return join(clauses, "; ", "; and ")
	}
	return join(clauses, "", ", and ")
}

// name returns the full name of a variant, as in "two-phase locking (victim=oldest)".
func (w Wording) name(v *rank.Variant) Sentence {
	if w.ofValues {
		return plain(prose.Quoted(v.Name))
	}
	if w.asRows {
		return plain(prose.Quoted(shortName(*v)))
	}
	protocol := v.Runs[0].Settings().ProtocolLabel
	if v.Runs[0].Row != nil && !w.ShortNames {
		return Sentence{{v.PlainName, protocol}}
	}
	full, details := label.ProtocolName(protocol), v.Details
	switch {
	case !w.ShortNames:
	case full == protocol:
		full = prose.Quoted(protocol)
	case !strings.EqualFold(full, protocol):
		details = slices.Concat([]string{prose.Quoted(protocol)}, details)
	}
	name := Sentence{{full, protocol}}
	if len(details) == 0 {
		return name
	}
	return name.add(" (" + strings.Join(details, ", ") + ")")
}

// names lists the full names of variants.
func (w Wording) names(variants []rank.Variant) Sentence {
	var all []Sentence
	for i := range variants {
		all = append(all, w.name(&variants[i]))
	}
	return join(all, ", ", " and ")
}
