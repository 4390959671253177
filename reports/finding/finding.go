// Package finding defines all that qualifies or invalidates the answer of a comparison.
//
// The table in table.go has one row for each kind of finding. A finding is reported in one of two forms:
//
//   - A note ([note.Note]) is about one run, and is stored in its result. A few notes are about a whole comparison.
//   - A [Caveat] is about one side of a comparison, which is all its seeds, and may name a rival. The reports of searches store
//     caveats.
//
// Some kinds have both forms. Each run then notes what it has seen, and the caveat judges these notes over all seeds.
//
// A detector reports facts, and never a severity. [Collect] decides the severities and removes duplicates, package gate
// withholds the answers that a finding invalidates, and package findings takes the list to every output.
//
// To add a finding, give it a row. If it follows from the results of one side, the row's field detect has its rule, and no
// other file changes. A rule that compares sides belongs in package caveat or rank. A rule that needs more than a result has
// belongs in sim/internal/diagnosis. Then regenerate the reference, which shows the comment of each row. A note that gives
// advice needs a case in sim/advice_test.go, which follows it.
//
// The names of kinds are stored. If you retire one, map it to its successor in reports/result/note/stored.go.
package finding

import (
	"cmp"
	"strings"

	"interleave/internal/base/message"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// A row has all that is known about one kind of finding.
type row struct {
	kind note.Kind
	// mark is a few words for a table or a legend. The sentence of a caveat begins with them. The default is the name of the
	// kind, with spaces in place of its hyphens.
	mark string
	// invalidates has the answers that a finding of this kind always invalidates.
	invalidates Answers
	// supersedes names the other kinds that add nothing to this one. They are literals, because a reference to another row
	// would make Go initialize that row first, and so change the order of the table.
	supersedes []note.Kind

	// note words a note. It is nil if the kind has no notes.
	note template
	// category is that of the notes. It is empty for those on a ranking, which an output states like caveats.
	category note.Category
	// severity is that of a note which invalidates nothing. The default is Warning.
	severity Severity
	// matters is set if the note is mere information in the comparisons for which it returns false.
	matters func(note.Note, Context) bool

	// caveat words a caveat, as the clause that follows the mark. It is nil if the kind has no caveats.
	caveat func(statement) string
	// detect is set if the caveat needs no rule in another package. It gets the runs of one side.
	detect func(runs []*result.Result) (c Caveat, found bool)
	// severe is set if some cases of the caveat invalidate more than the others, namely the answers in ifSevere.
	severe   func(Caveat, Context) bool
	ifSevere Answers
	// otherWork is set if a side that has this caveat beside a rival did less work or other work, and so cannot beat it.
	otherWork bool
}

var (
	table     []*row // in the order of table.go
	rowByKind = map[note.Kind]*row{}
)

func define(kind note.Kind, r row) note.Kind {
	r.kind = kind
	table = append(table, &r)
	rowByKind[kind] = &r
	return kind
}

// rowOf returns the row of a kind. That of a kind which a later release has stored is empty.
func rowOf(kind note.Kind) *row {
	if r := rowByKind[kind]; r != nil {
		return r
	}
	return &row{kind: kind}
}

// Kinds returns all kinds, in the order of the table.
func Kinds() (all []note.Kind) {
	for _, r := range table {
		all = append(all, r.kind)
	}
	return all
}

// HasNotes reports whether findings of a kind can be notes.
func HasNotes(kind note.Kind) bool { return rowOf(kind).note != nil }

// HasCaveats reports whether findings of a kind can be caveats.
func HasCaveats(kind note.Kind) bool { return rowOf(kind).caveat != nil }

// Mark returns a few words for a kind of finding.
func Mark(kind note.Kind) string {
	return cmp.Or(rowOf(kind).mark, strings.ReplaceAll(string(kind), "-", " "))
}

// Note returns the note of a kind with the given arguments. REQUIRES: HasNotes(kind).
func Note(kind note.Kind, args note.Args) note.Note {
	r := rowOf(kind)
	args.Advice = cmp.Or(args.Changes.String(), args.Advice)
	args.Detail = cmp.Or(args.DetailMessage.String(), args.Detail)
	return note.Note{Kind: kind, Category: r.category, Args: args, Text: r.note(fields{args, message.Text(args.Detail)}).String()}
}

// Message returns the text of a note with its references to settings. A note that another release or module has worded
// differently keeps its text, and has no references.
func Message(n note.Note) message.Message {
	if !HasNotes(n.Kind) {
		return message.Text(n.Text)
	}
	return message.Restore(n.Text, rowOf(n.Kind).note(fields{n.Args, n.Detail()}))
}

// Detect applies the rules that the table has itself to the runs of one side.
func Detect(runs []*result.Result) (all Caveats) {
	for _, r := range table {
		if r.detect == nil {
			continue
		}
		if c, found := r.detect(runs); found {
			c.Kind = r.kind
			all = append(all, c)
		}
	}
	return all
}
