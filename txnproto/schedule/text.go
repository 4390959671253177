package schedule

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/layout"
)

// JSON returns the classification as indented JSON, ending in a newline.
func (c *Classification) JSON() ([]byte, error) {
	out, err := json.MarshalIndent(c, "", "  ")
	if err != nil {
		return nil, fmt.Errorf("schedule: encoding the classification: %w", err)
	}
	return append(out, '\n'), nil
}

// Report returns the classification as text for a reader who is learning it: the
// schedule in columns, each finding with its reason, the precedence graph, equivalent
// orders, anomalies and final values. It fits a terminal of 80 columns, but for words that
// are longer.
func (c *Classification) Report() string {
	t := &report{}
	// Doubts about the input come first, because they apply to every finding.
	warnings := c.Schedule.Warnings()
	for _, warning := range warnings {
		t.Wrap("", warning)
		t.Line("")
	}
	t.schedule(c)
	t.findings(c)
	t.graph(c)
	t.orders(c)
	t.anomalies(c)
	t.final(c)
	notes := slices.DeleteFunc(slices.Clone(c.Notes), func(n string) bool { return slices.Contains(warnings, n) })
	if len(notes) > 0 {
		t.section("Notes")
		for _, n := range notes {
			t.Wrap("  ", n)
		}
	}
	return t.String()
}

type report struct{ layout.Text }

func (t *report) section(title string) {
	t.Line("")
	t.Line(title)
}

func (t *report) schedule(c *Classification) {
	s := c.Schedule
	title := "Schedule"
	if s.Name != "" {
		title += " " + s.Name
	}
	t.Line(title)
	if s.Timestamps != nil {
		t.Wrap("  timestamps: ", s.timestampList())
	}
	if len(s.Initial) > 0 {
		var in []string
		for _, i := range s.Initial {
			in = append(in, fmt.Sprintf("%s=%d", i.Item, i.Value))
		}
		t.Wrap("  initial values: ", strings.Join(in, " "))
	}
	if len(s.Ops) == 0 {
		t.Wrap("  ", strings.ReplaceAll(s.String(), "\n", " "))
		return
	}
	var columns layout.Columns
	for _, x := range c.Transactions {
		columns.Fit(x.Txn.String(), "")
	}
	for _, op := range s.Ops {
		columns.Fit(op.Txn.String(), short(op))
	}
	head := "  step  "
	if s.Timed {
		head += layout.Pad("time", 10)
	}
	t.Line(head + columns.Heads())
	for i, op := range s.Ops {
		line := fmt.Sprintf("  %4d  ", i+1)
		if s.Timed {
			line += layout.Pad(time.Duration(op.At).String(), 10)
		}
		t.Line(line + columns.Cell(op.Txn.String(), short(op)))
	}
}

func (t *report) findings(c *Classification) {
	groups := []struct {
		title string
		of    []Class
	}{
		{"Serializability", []Class{Serial, ConflictSerializable, ViewSerializable, FinalStateSerializable}},
		{"Recoverability", []Class{Recoverable, Cascadeless, Strict, Rigorous, CommitOrdered}},
		{"Allowed by protocol (without blocking or aborting)", []Class{TwoPhaseLocking, StrictTwoPhaseLocking, RigorousTwoPhaseLocking, TimestampOrdering, ThomasWriteRule}},
	}
	for _, g := range groups {
		t.section(g.title)
		for _, class := range g.of {
			v := c.Finding(class)
			t.Wrap("  "+layout.Pad(v.Holds.String()+" ", 5), class.Title()+": "+v.Because)
		}
	}
}

func (t *report) graph(c *Classification) {
	t.section("Precedence graph")
	if len(c.Graph.Edges) == 0 {
		t.Line("  no edges: no conflicts between non-aborted transactions")
		return
	}
	for i := range c.Graph.Edges {
		e := &c.Graph.Edges[i]
		lead := layout.Pad(fmt.Sprintf("%v → %v", e.From, e.To), 12)
		for _, k := range e.Conflicts {
			what := fmt.Sprintf("%v on %s: %v before %v", k.Kind, k.Item, k.First, k.Second)
			if k.Predicate {
				what += " (range read)"
			}
			t.Wrap("  "+lead, what)
			lead = layout.Pad("", 12)
		}
	}
	if len(c.Graph.Cycle) > 0 {
		t.Wrap("  "+layout.Pad("cycle", 12), JoinTxns(c.Graph.Cycle, " → "))
	}
}

func (t *report) orders(c *Classification) {
	t.section("Equivalent serial orders")
	t.orderList("conflict equivalent", c.ConflictOrders)
	if c.Finding(ViewSerializable).Holds != Unknown && len(c.Graph.Txns) <= MaxViewTxns {
		t.orderList("view equivalent", c.ViewOrders)
	}
}

func (t *report) orderList(by string, o Orders) {
	count := strconv.Itoa(o.Count)
	if o.More {
		count = "more than " + count
	}
	if o.Count == 0 {
		count = "none"
	}
	var list []string
	for _, order := range o.List {
		if len(order) == 0 {
			list = append(list, "(empty)")
			continue
		}
		list = append(list, JoinTxns(order, " "))
	}
	text := count
	if len(list) > 0 {
		text = strings.Join(list, "; ")
		if o.More || o.Count > len(o.List) {
			text += "; … (" + count + " in total)"
		}
	}
	t.Wrap("  "+layout.Pad(by, 21), text)
}

func (t *report) anomalies(c *Classification) {
	titles := [numGroups]string{"Anomalies", "Broad ANSI phenomena (prevented by long-duration read locks)", "Adya's phenomena"}
	for g := range numGroups {
		none := true
		for _, n := range c.Anomalies {
			if n.Group != g {
				continue
			}
			if none {
				t.section(titles[g])
				none = false
			}
			t.Wrap("  "+layout.Pad(n.Code.String(), 10), n.Name+": "+n.Because)
		}
		if none && g == Named {
			t.section(titles[g])
			t.Line("  none")
		}
	}
}

func (t *report) final(c *Classification) {
	if c.Final == nil {
		return
	}
	t.section("Final values (single-version execution)")
	var out []string
	for _, v := range c.Final {
		if n := v.Number(); n != "" {
			out = append(out, fmt.Sprintf("%s=%s", v.Item, n))
		} else {
			out = append(out, fmt.Sprintf("%s %s", v.Item, v.State))
		}
	}
	t.Wrap("  ", strings.Join(out, ", "))
}

// short is the operation in its transaction's own column: r(x).
func short(op Op) string { return ShortName(op.String(), op.Txn) }

// ShortName is an operation's text without the number of its transaction, as it stands
// in the transaction's own column: r(x) for r1(x), commit for c1. Text that is no
// operation of t comes back as it is.
func ShortName(op string, t Txn) string {
	n := strconv.Itoa(int(t))
	at := strings.Index(op, n)
	if at < 0 {
		return op
	}
	rest := op[at+len(n):]
	switch op[:at] {
	case "b":
		return "begin" + rest
	case "c":
		return "commit" + rest
	case "a":
		return "abort" + rest
	case "s":
		return "savepoint" + rest
	case "rb":
		return "rollback" + rest
	case "let":
		return strings.Replace(strings.TrimSuffix(strings.TrimPrefix(rest, "("), ")"), "=", " := ", 1)
	case "r", "u", "w", "i", "d", "rel", "display":
		return op[:at] + rest
	default:
		return op
	}
}
