package finding

import (
	"slices"

	"interleave/reports/result"
	"interleave/reports/result/note"
)

// Finding is one statement about a comparison: a note, or all its caveats of one kind.
type Finding struct {
	Kind     note.Kind
	Severity Severity
	Note     note.Note // set if it is a note
	Caveats  Caveats   // set otherwise; the most serious comes first
}

// Collect returns the findings of a comparison: first a finding for each kind of caveat, and then one for each note.
//
// A superseded caveat is left out. A superseded note stays as a detail, because it has the values of a single run.
func Collect(caveats Caveats, notes []note.Note, in Context) (all []Finding) {
	var reports []report
	for i := range caveats {
		reports = append(reports, report{row: rowOf(caveats[i].Kind), caveat: &caveats[i]})
	}
	for i := range notes {
		reports = append(reports, report{row: rowOf(notes[i].Kind), note: &notes[i], position: i})
	}

	var stated Caveats
	for _, y := range reports {
		superseded := slices.ContainsFunc(reports, func(x report) bool { return supersedes(x, y) })
		switch {
		case y.note != nil && superseded:
			all = append(all, Finding{Kind: y.row.kind, Severity: Detail, Note: *y.note})
		case y.note != nil:
			all = append(all, Finding{Kind: y.row.kind, Severity: severityOf(*y.note, in), Note: *y.note})
		case !superseded:
			stated = append(stated, *y.caveat)
		}
	}

	var ofCaveats []Finding
	for _, same := range stated.ByKind() {
		f := Finding{Kind: same[0].Kind, Caveats: same}
		for _, c := range same {
			f.Severity = max(f.Severity, c.Severity())
		}
		ofCaveats = append(ofCaveats, f)
	}
	return append(ofCaveats, all...)
}

// A report is a single caveat or note.
type report struct {
	row      *row
	caveat   *Caveat
	note     *note.Note
	position int // of a note among the notes
}

// supersedes reports whether y adds nothing to x. It is the only relation that removes duplicates.
func supersedes(x, y report) bool {
	sameKind := x.row.kind == y.row.kind
	switch {
	case sameKind && y.caveat != nil: // One sentence names all sides that have the caveat.
		return false
	case sameKind && x.caveat != nil: // The caveat sums up the notes.
		return true
	case sameKind:
		return x.position < y.position && x.note.VariesByRun() && y.note.VariesByRun()
	case !slices.Contains(x.row.supersedes, y.row.kind):
		return false
	case x.caveat == nil:
		return true
	case y.caveat != nil:
		return y.caveat.followsFrom(x.caveat)
	default: // A caveat on lost requests mentions the rejected arrivals only if they are among them.
		return y.row.kind != ArrivalsRejected || x.caveat.Rejected > 0
	}
}

// followsFrom reports whether c may be a consequence of o: it is about the same runs, and about all their requests or about
// the rate of o's group.
func (c *Caveat) followsFrom(o *Caveat) bool {
	ofRate := c.Metric == result.ThroughputMetric.Name || c.Metric == result.GoodputMetric.Name
	return c.Side == o.Side && c.Scope == o.Scope && (c.Group == "" || c.Group == o.Group && ofRate)
}
