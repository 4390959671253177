package spec

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/internal/base/names"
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

type classPriority struct {
	class    string
	priority txnproto.Priority
}

func parsePriorities(s string) (all []classPriority, _ error) {
	if s == "" || s == noPriorities {
		return nil, nil
	}
	for pair := range strings.SplitSeq(s, ",") {
		class, number, _ := strings.Cut(pair, "=")
		class = strings.TrimSpace(class)
		n, err := strconv.ParseUint(strings.TrimSpace(number), 10, 8)
		if err != nil || class == "" {
			return nil, message.ErrorIn("priority", "%q is not allowed: want %s", pair, priorityForm)
		}
		if slices.ContainsFunc(all, func(p classPriority) bool { return p.class == class }) {
			return nil, message.ErrorIn("priority", "class %q is given twice: want each class at most once", class)
		}
		all = append(all, classPriority{class, txnproto.Priority(n)})
	}
	return all, nil
}

// priorityTable holds the priority of each class.
type priorityTable []txnproto.Priority

func (t priorityTable) Priority(c txnproto.ClassID) txnproto.Priority { return t[c] }

// Priorities returns the priorities of w's classes: those that the workload declares, overridden by the setting
// priority. If the setting is "none", the workload's priorities are ignored. It returns nil if all priorities
// are 0.
func (r *Run) Priorities(w txnproto.Workload) (txnproto.Prioritized, error) {
	given, err := parsePriorities(r.Priority)
	if err != nil {
		return nil, err
	}
	classes := w.Classes()
	table := make(priorityTable, len(classes))
	if own, ok := w.(txnproto.Prioritized); ok && r.Priority != noPriorities {
		for c := range table {
			table[c] = own.Priority(txnproto.ClassID(c))
		}
	}
	for _, p := range given {
		c := slices.Index(classes, input.Identifier(p.class, classes))
		if c < 0 {
			return nil, conflictf([]string{"priority", "classes", "workload"}, "class %q is unknown%s: want one of %s",
				p.class, names.Suggestion(p.class, classes), input.Printable(strings.Join(classes, ", ")))
		}
		table[c] = p.priority
	}
	if !slices.ContainsFunc(table, func(p txnproto.Priority) bool { return p != 0 }) {
		return nil, nil
	}
	return table, nil
}
