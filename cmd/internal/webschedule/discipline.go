package webschedule

import (
	"slices"
	"strings"

	"interleave/course/exercise"
	"interleave/txnproto/schedule/notation"
)

// disciplineVerdicts judges the exercise as a whole, and then its transactions.
func disciplineVerdicts(d *exercise.Discipline) []Verdict {
	const caption = "The exercise as written"
	var v Verdict
	switch {
	case d.Legal == nil:
		return []Verdict{transactionsVerdict(d)}
	case d.Legal.NotChecked:
		v = newVerdict(caption, "Legality not checked", Neutral, sentence(d.Legal.Because))
	case d.Legal.Holds:
		v = newVerdict(caption, "Legal", Good, "No request conflicts with a lock that is held.")
	default:
		v = newVerdict(caption, "Illegal", Bad, sentence(d.Legal.Because))
	}
	switch s := d.Serializable; {
	case s == nil || s.NotChecked:
	case s.Holds && d.Legal.Holds:
		v.Headline.Text += " and serializable"
	case s.Holds:
		v.Headline.Text += ", but serializable"
	default:
		v.Headline = Phrase{v.Headline.Text + ", not serializable", Bad}
	}
	return []Verdict{v, transactionsVerdict(d)}
}

// transactionsVerdict reports the first property that some transaction lacks.
func transactionsVerdict(d *exercise.Discipline) Verdict {
	const caption = "Its transactions"
	unchecked := false
	for _, property := range txnProperties {
		for _, x := range d.Transactions {
			switch v := property.of(x); {
			case property.violation == "" || v == nil || v.Holds:
			case v.NotChecked:
				unchecked = true
			default:
				return newVerdict(caption, x.Txn.String()+" "+property.violation, Bad, sentence(v.Because))
			}
		}
	}
	if unchecked {
		return newVerdict(caption, "Two-phase", Neutral, "The other rules cannot be checked without a hierarchy, such as "+notation.HierarchyExample+".")
	}
	return newVerdict(caption, "Well formed and two-phase", Good, "Each access has its lock, and no lock follows an unlock.")
}

// txnProperties begins with those that two-phase locking requires, which have a violation.
var txnProperties = []struct {
	name, violation string
	of              func(exercise.TxnDiscipline) *exercise.Verdict
}{
	{"Well formed", "is not well formed", func(x exercise.TxnDiscipline) *exercise.Verdict { return &x.WellFormed }},
	{"Intention rules", "breaks the intention rules", func(x exercise.TxnDiscipline) *exercise.Verdict { return x.Intentions }},
	{"Two-phase", "is not two-phase", func(x exercise.TxnDiscipline) *exercise.Verdict { return &x.TwoPhase }},
	{"Strict", "", func(x exercise.TxnDiscipline) *exercise.Verdict { return &x.Strict }},
	{"Rigorous", "", func(x exercise.TxnDiscipline) *exercise.Verdict { return &x.Rigorous }},
}

// disciplineTables has the properties of the exercise as a whole, if it has an interleaving, and of each transaction.
func disciplineTables(d *exercise.Discipline) []Table {
	txns := Table{Title: "The transactions as written"}
	for _, x := range d.Transactions {
		cells, heads := row(x.Txn.String()), []string{"Txn"}
		var reasons []string
		for _, property := range txnProperties {
			v := property.of(x)
			if v == nil {
				continue
			}
			if cells, heads = append(cells, holdsCell(v)), append(heads, property.name); v.Because != "" {
				reasons = appendNew(reasons, sentence(v.Because))
			}
		}
		txns.Heads, txns.Rows = append(heads, "Reason"), append(txns.Rows, append(cells, row(strings.Join(reasons, " "))...))
	}
	if d.Legal == nil {
		return []Table{txns}
	}
	whole := Table{Title: "The exercise as written", Heads: []string{"Property", "Holds", "Reason"}}
	add := func(name string, v *exercise.Verdict) {
		whole.Rows = append(whole.Rows, slices.Insert(row(name, v.Because), 1, holdsCell(v)))
	}
	if add("Legal", d.Legal); d.Serializable != nil {
		add("Conflict serializable", d.Serializable)
	}
	if d.Accesses != "" {
		whole.Note = "Serializability is that of the accesses " + d.Accesses + "."
	}
	return []Table{whole, txns}
}

func holdsCell(v *exercise.Verdict) Cell {
	switch {
	case v.NotChecked:
		return Cell{Phrase: Phrase{Text: "not checked"}}
	case v.Holds:
		return Cell{Phrase: Phrase{"yes", Good}}
	default:
		return Cell{Phrase: Phrase{"no", Bad}}
	}
}
