// Package caveattext has the only wording of caveats: a mark for a table or a legend, and a sentence. To add a kind, have a
// detector of package caveat or rank report it, and give it a row in kinds.go.
package caveattext

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/internal/base/note"
	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/gate"
	"interleave/reports/render/prose"
)

// rowOf returns the zero row for a kind that a later release has stored.
func rowOf(kind caveat.Kind) row {
	if at := slices.IndexFunc(table, func(r row) bool { return r.kind == kind }); at >= 0 {
		return table[at]
	}
	return row{}
}

// Kinds lists all kinds, in the order in which they are shown.
func Kinds() (all []caveat.Kind) {
	for _, r := range table {
		all = append(all, r.kind)
	}
	return all
}

// Mark returns a few words for a kind of caveat. Its sentence begins with them.
func Mark(kind caveat.Kind) string { return rowOf(kind).mark }

// MarkOf is like Mark, for a finding of any kind.
func MarkOf(kind string) string {
	return cmp.Or(Mark(caveat.Kind(kind)), strings.ReplaceAll(kind, "-", " "))
}

// Severity returns that of the most serious caveat.
func Severity(caveats caveat.List) note.Severity {
	if slices.ContainsFunc(caveats, gate.Critical) {
		return note.SeverityCritical
	}
	return note.SeverityWarning
}

// Stated divides the caveats by kind, without those that another caveat or one of the notes supersedes.
func Stated(caveats caveat.List, notes ...note.Note) []caveat.List {
	return slices.DeleteFunc(slices.Clone(caveats), func(c caveat.Caveat) bool {
		_, noted := note.Find(notes, rowOf(c.Kind).yieldsTo)
		return noted || slices.ContainsFunc(caveats, func(o caveat.Caveat) bool {
			return c.FollowsFrom(o) && slices.Contains(rowOf(o.Kind).supersedes, c.Kind)
		})
	}).ByKind(Kinds())
}

// Restates reports whether the caveats take the place of a note of one of their runs.
func Restates(caveats caveat.List, kind note.Kind) bool {
	overrules := func(r row) bool { return slices.Contains(r.overrules, kind) }
	return slices.ContainsFunc(table, overrules) || slices.ContainsFunc(caveats, func(c caveat.Caveat) bool {
		return slices.Contains(rowOf(c.Kind).restates, kind) && (kind != note.ArrivalsRejected || c.Rejected > 0)
	})
}

// Sentence describes the first of some caveats of one kind, followed by the advice, and names the other sides. Names are in
// backquotes.
func Sentence(same caveat.List, wording message.Renderer, advice string) string {
	c := printable(same[0])
	return prose.Capitalized(Mark(c.Kind)) + ": " + rowOf(c.Kind).text(newStatement(c, wording)) + input.Printable(advice) + "." + others(same)
}

// Scope names the sides of some caveats, as in "occ (class long)".
func Scope(caveats caveat.List) []string {
	names := sides(caveats)
	for i, name := range names {
		names[i] += groupOf(caveats, name, "")
	}
	return names
}

// printable escapes the names in a caveat, which may come from a file.
func printable(c caveat.Caveat) caveat.Caveat {
	for _, text := range []*string{&c.Side, &c.Rival, &c.Scope, &c.Group, &c.Metric, &c.Detail, &c.Evidence.Text, &c.Evidence.Args.Detail} {
		*text = input.Printable(*text)
	}
	return c
}

func sides(caveats caveat.List) (names []string) {
	for _, c := range caveats {
		if name := input.Printable(c.Side); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// groupOf returns a text such as " (class long)" for the first caveat of a side, or "" if its group is the implied one.
func groupOf(caveats caveat.List, side, implied string) string {
	c := caveats[slices.IndexFunc(caveats, func(c caveat.Caveat) bool { return input.Printable(c.Side) == side })]
	if c.Group == implied {
		return ""
	}
	return enclosed(" (", group(printable(c)), ")")
}

// others says where else a kind of caveat applies than in the first case.
func others(same caveat.List) string {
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
