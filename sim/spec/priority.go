package spec

import (
	"slices"
	"strconv"

	"interleave/txnproto"
)

const (
	noPriorities = "none"
	priorityForm = "CLASS=N,… with N from 0 to 255, or " + noPriorities
)

func priorityField() Field {
	f := textField(Field{
		Name: "priority", Group: groupClients, Want: priorityForm, load: true,
		Help: "priorities of transaction classes, such as long=2,short=1, or none; the higher one wins a conflict, and the default is 0; repeat to compare",
	}, func(r *Run) *string { return &r.Priority })
	f.set = func(r *Run, s string) error {
		if _, err := parsePriorities(s); err != nil {
			return err
		}
		r.Priority = s
		return nil
	}
	return f
}

func parsePriorities(s string) ([]classValue[txnproto.Priority], error) {
	if s == "" || s == noPriorities {
		return nil, nil
	}
	return parseClassValues("priority", priorityForm, s, func(number string) (txnproto.Priority, error) {
		n, err := strconv.ParseUint(number, 10, 8)
		return txnproto.Priority(n), err
	})
}

// priorityTable holds the priority of each class.
type priorityTable []txnproto.Priority

func (t priorityTable) Priority(c txnproto.ClassID) txnproto.Priority { return t[c] }

// Priorities returns the priorities of w's classes: those that the workload declares, overridden by the setting
// priority. If the setting is "none", the workload's priorities are ignored. It returns nil if all priorities
// are 0.
func (t Traffic) Priorities(w txnproto.Workload) (txnproto.Prioritized, error) {
	given, err := parsePriorities(t.run.Priority)
	if err != nil {
		return nil, err
	}
	classes := w.Classes()
	table := make(priorityTable, len(classes))
	if own, ok := w.(txnproto.Prioritized); ok && t.run.Priority != noPriorities {
		for c := range table {
			table[c] = own.Priority(txnproto.ClassID(c))
		}
	}
	if err := assignByClass("priority", table, classes, given); err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(table, func(p txnproto.Priority) bool { return p != 0 }) {
		return nil, nil
	}
	return table, nil
}
