package findings

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/reports/finding"
	"interleave/reports/render/prose"
)

// ofCaveat words a finding that consists of caveats.
func (w Writer) ofCaveat(found finding.Finding) Finding {
	c, advice := found.Caveats[0], ""
	switch {
	case c.Advice == nil:
	case w.Advise != nil:
		advice = w.Advise(c.Advice)
	default:
		advice = "; " + w.Wording.Render(c.Advice.Advise("use"))
	}
	f := Finding{Finding: found, Scope: scopeOf(found.Caveats), Remedy: c.Advice, Text: caveatSentence(found.Caveats, w.Wording, advice)}
	if c.Scope != "" {
		f.advice = input.Printable(advice)
	}
	return f
}

// caveatSentence describes the first of some caveats of one kind, followed by the advice, and names the other sides. Names are in
// backquotes.
func caveatSentence(same finding.Caveats, wording message.Renderer, advice string) string {
	c := printable(same[0])
	return prose.Capitalized(finding.Mark(c.Kind)) + ": " + c.Describe(wording) + input.Printable(advice) + "." + others(same)
}

// scopeOf names the sides of some caveats, as in "occ (class long)".
func scopeOf(caveats finding.Caveats) []string {
	names := sides(caveats)
	for i, name := range names {
		names[i] += groupOf(caveats, name, "")
	}
	return names
}

// printable escapes the names in a caveat, which may come from a file.
func printable(c finding.Caveat) finding.Caveat {
	for _, text := range []*string{&c.Side, &c.Rival, &c.Scope, &c.Group, &c.Metric, &c.Detail, &c.Evidence.Text, &c.Evidence.Args.Detail} {
		*text = input.Printable(*text)
	}
	return c
}

func sides(caveats finding.Caveats) (names []string) {
	for _, c := range caveats {
		if name := input.Printable(c.Side); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// groupOf returns a text such as " (class long)" for the first caveat of a side, or "" if its group is the implied one.
func groupOf(caveats finding.Caveats, side, implied string) string {
	c := caveats[slices.IndexFunc(caveats, func(c finding.Caveat) bool { return input.Printable(c.Side) == side })]
	if c.Group == implied || c.Group == "" {
		return ""
	}
	return " (" + printable(c).GroupName() + ")"
}

// others says where else a kind of caveat applies than in the first case.
func others(same finding.Caveats) string {
	var items []string
	names := slices.DeleteFunc(sides(same)[1:], func(name string) bool { return name == same[0].Rival && same[0].OtherWork() })
	if len(names) > prose.MaxListed {
		items = append(items, strconv.Itoa(len(names))+" others")
	} else {
		for _, name := range names {
			items = append(items, prose.Quoted(name)+groupOf(same, name, same[0].Group))
		}
	}
	if scopes := same.ScopeCount(); scopes > 1 {
		items = append(items, prose.Counted(strconv.Itoa(scopes-1), "more configuration"))
	}
	if items == nil {
		return ""
	}
	return " Also affected: " + strings.Join(items, ", ") + "."
}
