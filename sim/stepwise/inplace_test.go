package stepwise

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/txnproto/schedule"
)

func mustRun(t *testing.T, protocol string, param map[string]string, text string, opt Options) *Result {
	t.Helper()
	s, err := schedule.Parse(text)
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	r, err := Run(protocol, param, s, opt)
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return r
}

func TestNoneWritesInPlace(t *testing.T) {
	for _, c := range []struct{ text, reads, outcome, anomalies string }{
		{"w1(x=1) w2(y=2) w1(y=1) w2(x=2) c1 c2", "", "x=2, y=1; none", "write cycle"},
		{"x=100; w1(x=200) r2(x) a1 c2", "x=200 from T1", "x=100; read-uncommitted", "aborted read"},
		{"x=100; r1(x) r2(x) w1(x=x+10) w2(x=x-5) c2 c1", "x=100, x=100", "x=95; read-committed", "lost update"},
		{"x=0; w1(x=1) w2(x=2) a1 r3(x) c2 c3", "x=2 from T2", "x=2; serializable", ""},
		{"x=0; w1(x=1) w2(x=2) r1(x) a2 r1(x) a1", "x=2 from T2, x=1 (own write)", "x=0; serializable", ""},
		{"x=0; w1(x=1) s1(p) w1(x=2) r2(x) rb1(p) c1 c2", "x=2 from T1", "x=1; read-uncommitted", "aborted read"},
	} {
		r := mustRun(t, "none", nil, c.text, Options{})
		var reads []string
		for _, s := range r.Steps {
			for _, x := range s.Reads {
				reads = append(reads, x.String())
			}
		}
		if strings.Join(reads, ", ") != c.reads || r.Brief() != "no waits; no aborts; "+c.outcome || strings.Join(r.AnomalyNames, ", ") != c.anomalies {
			t.Errorf("%s: want reads %q, %s and anomalies %q\n%s", c.text, c.reads, c.outcome, c.anomalies, r.Report())
		}
	}
}

func TestNoneWithPrivateWrites(t *testing.T) {
	r := mustRun(t, "none", nil, "w1(x=1) w2(y=2) w1(y=1) w2(x=2) c1 c2", Options{PrivateWrites: true})
	if r.Brief() != "no waits; no aborts; x=2, y=2; serializable" || r.AsWritten {
		t.Error(r.Report())
	}
}

// interpreter executes a schedule while it is drawn. It shares no code with the simulator or the classification.
type interpreter struct {
	text  string
	log   []loggedWrite // without those that are undone
	reads []string
}

// A loggedWrite of the value 0 is a delete, and one of the item "" is a savepoint.
type loggedWrite struct {
	txn   int
	item  string
	value int
}

func (in *interpreter) valueOf(item string) int {
	for _, w := range slices.Backward(in.log) {
		if w.item == item {
			return w.value
		}
	}
	return 0
}

func (in *interpreter) undo(txn, from int) {
	in.log = append(in.log[:from], slices.DeleteFunc(in.log[from:], func(w loggedWrite) bool { return w.txn == txn })...)
}

// drawAndInterpret draws a schedule of three transactions. Each write has its own value, which so identifies it. The
// item c starts without a row.
func drawAndInterpret(r *rand.Rand) *interpreter {
	in := &interpreter{text: "a=1 b=2; i4(c=3) a4", log: []loggedWrite{{0, "a", 1}, {0, "b", 2}}}
	items, open := []string{"a", "b", "c"}, []int{1, 2, 3}
	for value, end := 10, 13+r.IntN(12); value < end && len(open) > 0; value++ {
		txn, item := open[r.IntN(len(open))], items[r.IntN(len(items))]
		add := func(format string) {
			in.text += " " + strings.NewReplacer("#", fmt.Sprint(txn), "@", item, "$", fmt.Sprint(value)).Replace(format)
		}
		saved := slices.Index(in.log, loggedWrite{txn: txn})
		switch kind := r.IntN(14); {
		case kind < 3:
			add([]string{"r#(@)", "r#(@)", "u#(@)"}[kind])
			in.reads = append(in.reads, fmt.Sprint(item, in.valueOf(item)))
		case kind < 4:
			add("r#[a..@]")
			for _, it := range items[:slices.Index(items, item)+1] {
				in.reads = append(in.reads, fmt.Sprint(it, in.valueOf(it)))
			}
		case kind < 8:
			add([]string{"w#(@=$)", "w#(@=$)", "w#(@=$)", "i#(@=$)"}[kind-4])
			in.log = append(in.log, loggedWrite{txn, item, value})
		case kind < 9:
			add("d#(@)")
			in.log = append(in.log, loggedWrite{txn, item, 0})
		case kind < 12 && saved < 0:
			add("s#(p)")
			in.log = append(in.log, loggedWrite{txn: txn})
		case kind < 12:
			add("rb#(p)")
			in.undo(txn, saved+1)
		default:
			add([]string{"c#", "a#"}[kind-12])
			open = slices.DeleteFunc(open, func(t int) bool { return t == txn })
			if kind == 13 {
				in.undo(txn, 0)
			}
		}
	}
	r.Shuffle(len(open), func(i, j int) { open[i], open[j] = open[j], open[i] })
	for _, txn := range open {
		in.text += fmt.Sprint(" c", txn)
	}
	return in
}

// TestNoneExecutesTheScheduleAsWritten compares the values with an interpreter, and the verdict with the classification.
func TestNoneExecutesTheScheduleAsWritten(t *testing.T) {
	random := rand.New(rand.NewPCG(31, 32))
	levels := map[string]int{}
	for range suite.Choose(t, 300, 5000) {
		want := drawAndInterpret(random)
		r := mustRun(t, "none", nil, want.text, Options{})
		var reads []string
		for _, s := range r.Steps {
			for _, x := range s.Reads {
				reads = append(reads, fmt.Sprint(x.Item, x.Value))
			}
		}
		// A scan covers only the items that the schedule accesses.
		isAccessed := func(read string) bool { return slices.Contains(r.schedule.Items(), schedule.Item(read[:1])) }
		want.reads = slices.DeleteFunc(want.reads, func(read string) bool { return !isAccessed(read) })
		if !slices.Equal(reads, want.reads) {
			t.Fatalf("%s: reads %v, want %v", want.text, reads, want.reads)
		}
		for _, v := range r.Final {
			if value := want.valueOf(string(v.Item)); v.Value != int64(value) || (v.State == stateAbsent) != (value == 0) {
				t.Fatalf("%s: final %+v, want %d", want.text, v, value)
			}
		}
		class := schedule.Classify(r.schedule, schedule.Options{})
		serializable := class.Finding(schedule.ConflictSerializable).Holds == schedule.Yes && !class.Has(schedule.G1a)
		agrees := (r.Found == "serializable") == serializable && (r.Anomalies == nil) == serializable && slices.Equal(r.Final, class.Final)
		if !agrees || !r.AsWritten || !r.Kept || strings.Contains(r.Report(), "private") || slices.Contains(r.AnomalyNames, "invalid history") {
			t.Fatalf("%s: serializable as written: %t, final %v\n%s", want.text, serializable, class.Final, r.Report())
		}
		levels[r.Found]++
	}
	for _, level := range []string{"none", "read-uncommitted", "read-committed", "serializable"} {
		if levels[level] == 0 {
			t.Errorf("no schedule has the level %s: %v", level, levels)
		}
	}
}
