package stepwise

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/txnproto/schedule"
)

// systemConfigurations are the systems with the parameters that change their steps.
var systemConfigurations = []string{
	"spanner", "spanner read-for-update=exclusive blind-writes=exclusive queue=fifo",
	"tidb", "tidb statement-retry=false", "tidb one-phase=false", "tidb pessimistic=false",
	"percolator", "percolator pessimistic=true statement-retry=false", "percolator async-commit=true",
	"cockroach", "cockroach one-phase=false", "cockroach one-phase=false pipelining=false parallel-commit=false", "cockroach max-offset=5s",
	"foundationdb", "foundationdb resolvers=2 commit-proxies=1",
	"etcd", "etcd client=stm", "etcd client=stm reads=serializable", "etcd reads=serializable",
}

// runSystem runs a schedule under a configuration such as "tidb one-phase=false".
func runSystem(t *testing.T, configuration, text string, opt Options) *Result {
	t.Helper()
	defer func() {
		if err := recover(); err != nil {
			t.Errorf("%s: %s: panic", configuration, text)
			panic(err)
		}
	}()
	s, err := schedule.Parse(text)
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	words, params := strings.Fields(configuration), map[string]string{}
	for _, word := range words[1:] {
		name, value, _ := strings.Cut(word, "=")
		params[name] = value
	}
	r, err := Run(words[0], params, s, opt)
	if err != nil {
		t.Fatalf("%s: %s: %v", configuration, text, err)
	}
	return r
}

// randomSystemSchedule interleaves up to four transactions on three items. Each write has its own value.
func randomSystemSchedule(r *rand.Rand, savepoints bool) string {
	forms := []string{"r%d(%s)", "r%d(%s)", "r%d(%s)", "u%d(%s)", "w%d(%s=%d)", "w%d(%s=%d)", "w%d(%s=%d)", "i%d(%s=%d)", "d%d(%s)", "r%d[%s..z]", "u%d(%s) nowait", "u%d(%s) skip locked"}
	var txns [][]string
	for txn := range 2 + r.IntN(3) {
		var ops []string
		for i := range 1 + r.IntN(4) {
			form := forms[r.IntN(len(forms))]
			args := []any{txn + 1, string("xyz"[r.IntN(3)]), 10*(txn+1) + i}
			ops = append(ops, fmt.Sprintf(form, args[:strings.Count(form, "%")]...))
		}
		if savepoints && r.IntN(5) == 0 {
			ops = append(slices.Insert(ops, r.IntN(len(ops)), fmt.Sprintf("s%d(p)", txn+1)), fmt.Sprintf("rb%d(p)", txn+1))
		}
		txns = append(txns, append(ops, fmt.Sprintf("%c%d", "ccccccca"[r.IntN(8)], txn+1)))
	}
	var out []string
	timed := r.IntN(5) == 0
	for len(txns) > 0 {
		i := r.IntN(len(txns))
		op := txns[i][0]
		if timed {
			op = fmt.Sprintf("%dms: %s", len(out)/3, op)
		}
		if out, txns[i] = append(out, op), txns[i][1:]; len(txns[i]) == 0 {
			txns = slices.Delete(txns, i, i+1)
		}
	}
	return "x=1 y=2; " + strings.Join(out, " ")
}

// Every system keeps its guarantee, and the steps agree with the outcomes and the final values.
func TestSystemsOnRandomSchedules(t *testing.T) { checkRandomSchedules(t, 1, 4) }

// checkRandomSchedules runs count schedules under each configuration.
func checkRandomSchedules(t *testing.T, seed uint64, count int) {
	for i, configuration := range systemConfigurations {
		random := rand.New(rand.NewPCG(seed, uint64(i)))
		savepoints := !slices.Contains([]string{"spanner", "foundationdb", "etcd"}, strings.Fields(configuration)[0])
		for n := range count {
			text := randomSystemSchedule(random, savepoints)
			r := runSystem(t, configuration, text, Options{Retry: n%4 == 0, Explain: n%3 == 0})
			if problem := inconsistency(r); problem != "" {
				t.Errorf("%s: %s: %s\n%s", configuration, text, problem, r.Report())
				break
			}
		}
	}
}

func inconsistency(r *Result) string {
	if !r.Kept || r.Stuck {
		return "the check failed, or the run stalled"
	}
	if strings.HasSuffix(r.Promised, "serializable") && !serializable(r) {
		return "no serial order gives the values that the steps show"
	}
	outcomes, numbers := map[string]string{}, map[int]bool{}
	inOrder, number := !r.schedule.Timed && r.waitList() == "" && r.abortList("") == "", 0
	for i, s := range r.Steps {
		txn := s.Txn.String()
		switch {
		case s.Number > 0 && numbers[s.Number]:
			return fmt.Sprint("two steps have the number ", s.Number)
		case inOrder && s.Number > 0 && s.Number < number:
			return fmt.Sprint("step ", s.Number, " is out of order")
		case i > 0 && s.At < r.Steps[i-1].At:
			return "time runs backwards at " + s.Op
		case outcomes[txn] != "" && s.Event != StepBegun:
			return s.Op + " follows the end of its attempt"
		case s.Event == StepAborted && s.Why == "" && !slices.Contains([]string{"wounded", "constraint", "cannot-lock", "lock-timeout", "transaction-too-old"}, s.Reason):
			return s.Op + " aborts without an explanation"
		case strings.Contains(s.Why, "has written an item") && r.Protocol != "cockroach": // its refresh also fails on an intent
			return s.Op + " aborts without naming the conflict"
		}
		for _, read := range s.Reads {
			if read.From != "initial" && read.From != "own" && outcomes[read.From] != "committed" {
				return s.Op + " reads from " + read.From + ", which has not committed"
			}
		}
		numbers[s.Number], outcomes[txn], number = true, "", max(number, s.Number)
		if s.Event == StepCommitted || s.Event == StepAborted || s.Event == StepRolledBack {
			outcomes[txn] = string(s.Event)
		}
	}
	for _, txn := range r.Transactions {
		if outcomes[txn.Txn.String()] != txn.Outcome {
			return fmt.Sprintf("the steps of %v do not end with %q", txn.Txn, txn.Outcome)
		}
	}
	return ""
}

// serializable reports whether some serial order of the committed transactions reads the values that the steps
// show, and leaves the final ones. Unlike the history checker, it sees only what a user sees.
func serializable(r *Result) bool {
	var committed [][]Step
	for _, txn := range r.Transactions {
		var steps []Step
		saved := 0 // a random transaction has at most one savepoint
		for _, s := range r.Steps {
			switch {
			case s.Txn != txn.Txn || s.Attempt != txn.Attempts:
			case s.Event == StepGranted:
				steps = append(steps, s)
			case s.Event == StepMarked && s.source.Kind == schedule.Savepoint:
				saved = len(steps)
			case s.Event == StepMarked:
				steps = steps[:saved]
			}
		}
		if txn.committed {
			committed = append(committed, steps)
		}
	}
	rows := map[schedule.Item]int64{}
	for _, in := range r.schedule.Initial {
		rows[in.Item] = in.Value
	}
	return someOrderLeaves(committed, rows, r.Final)
}

func someOrderLeaves(txns [][]Step, rows map[schedule.Item]int64, final []schedule.ItemValue) bool {
	for i, steps := range txns {
		after := maps.Clone(rows)
		if replay(steps, after) && someOrderLeaves(slices.Delete(slices.Clone(txns), i, i+1), after, final) {
			return true
		}
	}
	return len(txns) == 0 && !slices.ContainsFunc(final, func(v schedule.ItemValue) bool { return !hasValue(rows, v.Item, v.State, v.Value) })
}

// replay applies steps to rows, and reports whether they read the same values there.
func replay(steps []Step, rows map[schedule.Item]int64) bool {
	for _, s := range steps {
		if slices.ContainsFunc(s.Reads, func(x ItemRead) bool { return x.State != stateSkipped && !hasValue(rows, x.Item, x.State, x.Value) }) {
			return false
		}
		if s.Wrote != nil {
			rows[s.source.Item] = *s.Wrote
		} else if s.source.Kind == schedule.Delete {
			delete(rows, s.source.Item)
		}
	}
	return true
}

// hasValue reports whether rows has the item with that value, or lacks an item whose value is not known.
func hasValue(rows map[schedule.Item]int64, it schedule.Item, state string, value int64) bool {
	got, exists := rows[it]
	return exists == (state == stateKnown) && got == value
}

func TestSerializableRejectsALostUpdate(t *testing.T) {
	if serializable(runSystem(t, "tidb", "x=1; r1(x) r2(x) w1(x=2) c1 w2(x=3) c2", Options{})) {
		t.Error("a lost update has a serial order")
	}
}

// A wound crosses the reply to the victim's last read. The victim then rolls back or commits by itself.
func TestWoundCrossesAReply(t *testing.T) {
	for _, text := range []string{
		"x=1 y=2; u2(x) r1[x..z] u1(z) u2(y) c1 r2[y..z] u3(z) a3 c2",
		"x=1 y=2; r4(y) r3(z) d3(x) u1(x) r3[x..z] i4(y=41) a3 c4 a1",
		"x=1 y=2; 0ms: i2(z=20) u1(x) u3(x) 1ms: r1[y..z] i2(x=21) c2 2ms: c1 c3",
	} {
		if r := runSystem(t, "spanner", text, Options{Retry: true}); inconsistency(r) != "" {
			t.Errorf("%s\n%s", inconsistency(r), r.Report())
		}
	}
}
