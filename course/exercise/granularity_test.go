package exercise

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto/schedule"
)

const areas = "hierarchy: db(area(fa(a1..a9), fb(b1)));\n"

func answerWithStates(t *testing.T, text string) *Answer {
	t.Helper()
	_, e, _, err := schedule.ParseExercise(text)
	if e == nil {
		t.Fatalf("%s: not an exercise: %v", text, err)
	}
	a := New(e)
	if err := a.Run("2pl", Options{State: true}); err != nil {
		t.Fatal(err)
	}
	return a
}

func TestMultipleGranularity(t *testing.T) {
	const shop = "T1: IS(shop) S(orders) r(row7) unlock(orders) unlock(shop)"
	for text, wants := range map[string][]string{
		"hierarchy: shop > orders > row7\n" + shop: {"yes T1 is well formed", "yes T1 follows the intention rules", "locked implicitly by S(orders)"},
		shop:                                              {"? T1 is well formed: not checked", "for example: hierarchy: db(", "? the intention rules: not checked"},
		"IS1(shop) S1(orders) w1(row7)":                   {"no T1 is well formed"}, // no hierarchy could cover the write
		"IS1(d) S1(f) r1(f) IX2(d) X2(a) w2(a)":           {"yes T1 is well formed", "? conflict serializable: not checked"},
		areas + "S1(area)":                                {"NOT ALLOWED: it needs IS(db) first", "no T1 follows the intention rules: S(area) (step 1) needs IS or IX on its parent db"},
		areas + "IS1(db) SIX1(area)":                      {"needs IX or SIX on its parent db"},
		areas + "IX1(db) S1(area) X1(fa)":                 {"needs IX or SIX on its parent area"},
		areas + "IX1(db) SIX1(area) r1(b1) X1(fa) w1(a2)": {"yes T1 is well formed", "yes T1 follows", "implicitly by SIX(area)", "implicitly by X(fa)"},
		areas + "IX1(db) SIX1(area) w1(a2)":               {"no T1 is well formed: w(a2) (step 3) has no exclusive lock on the item or an ancestor"},
		areas + "IS1(db) IS1(area) r1(a2)":                {"no T1 is well formed"},
		areas + "IS1(db) S1(area) u1(db) u1(area)":        {"unlock(db) (step 3) precedes the release of its child area"},
		areas + "IX1(db) IX1(area) X1(fa) u1(area)":       {"unlock(area) released IX, but NOT ALLOWED: it must release X(fa) first"},
		areas + "X1(db) X1(area) downgrade1(db)":          {"NOT ALLOWED: it must release X(area) first"},
		areas + "IS1(db) S1(area) u1(area) u1(db)":        {"released S 4 unlock(db) released IS at the end"},
		areas + "SIX1(db) S1(area)":                       {"yes T1 follows", "T1 does not need S(area)"},
		areas + "IS1(db) S1(area) IX2(db) IX2(area)":      {"blocked by T1 (holds S)", "no legal"},
		areas + "S1(fa) X2(a2)":                           {"while T1 holds S(fa), which locks a2 implicitly"},
		areas + "X2(a2) S1(fa)":                           {"while T2 holds X(a2), which lies below fa"},
		areas + "S1(fa) X2(b1)":                           {"yes legal"},
		areas + "S1(db) r1(fa) u1(db) X2(db) w2(a2) u2(db) S1(db) r1(fa) u1(db)": {"no conflict serializable: the precedence graph has the cycle T1 → T2 → T1"},
	} {
		report := answerWithStates(t, text).Report(layout.Styler{})
		for _, want := range wants {
			if !strings.Contains(strings.Join(strings.Fields(report), " "), want) {
				t.Errorf("%s: want %q in\n%s", text, want, report)
			}
		}
	}
}

// The first four are the accesses with which Silberschatz, Korth and Sudarshan illustrate the protocol.
func TestLocksNeeded(t *testing.T) {
	a := answerWithStates(t, areas+"r1(a2) w2(a9) r3(fa) r4(db) r3(a1) w3(a1)")
	for i, want := range []string{
		"IS(db), IS(area), IS(fa), S(a2)", "IX(db), IX(area), IX(fa), X(a9)", "IS(db), IS(area), S(fa)", "S(db)",
		"", "IX(db), IX(area), SIX(fa), X(a1)",
	} {
		if got := trace.List(a.Needs[i].Locks); got != want {
			t.Errorf("%s needs %s, want %s", a.Needs[i].Access, got, want)
		}
	}
	if waits := a.Runs[0].Waits.String(); waits != "T3 waits for T2 on fa; T4 waits for T2 on db" {
		t.Error(waits)
	}
}

// Under the intention rules, the lock table alone finds every conflict between an ancestor and a descendant.
func TestIntentionLocksBlockExactlyTheConflicts(t *testing.T) {
	nodes, random := []string{"db", "area", "fa", "fb", "a1", "a2", "b1"}, rand.New(rand.NewPCG(19, 76))
	for range 80 {
		x, y := nodes[random.IntN(len(nodes))], nodes[random.IntN(len(nodes))]
		first, second := "rw"[random.IntN(2)], "rw"[random.IntN(2)]
		a := answerWithStates(t, fmt.Sprintf("%s%c1(%s) %c2(%s)", areas, first, x, second, y))
		tree, d := a.exercise.Hierarchy, a.Discipline
		conflict := (first == 'w' || second == 'w') && (x == y || tree.Contains(x, y) || tree.Contains(y, x))
		if blocked := len(a.Runs[0].Waits.Edges) > 0; blocked != conflict || d.Legal.Holds == conflict || len(d.Class.Graph.Edges) > 0 != conflict ||
			!d.Transactions[1].WellFormed.Holds || !d.Transactions[1].Intentions.Holds {
			t.Fatalf("conflict is %v:\n%s", conflict, a.Report(layout.Styler{}))
		}
	}
}

func TestHierarchySyntax(t *testing.T) {
	const want = "map[db: f1:db f2:db r1:f1 r2:f1]"
	for _, text := range []string{
		"hierarchy: db(f1(r1, r2), f2); S1(db)",
		"Hierarchy = db {\r\n  f1 {r1..r2},\r\n  f2\r\n}\r\nT: S(db)",
		"hierarchy: db > f1, f2; f1 > r1, r2; S1(db)",
		"hierarchy:\n  db -> f1 -> r1, r2  # the first file\n  db → f2\n\nS1(db)",
		"hierarchy: f1/r1\nhierarchy: db/f2, f1(r₂).\nT1     T2\nS(db)\n       S(db)",
		"hierarchy:\n  db\n    f1\n      r1\n      r2\n    f2\nS1(db)",
		"hierarchy:\r\ndb\r\n\tf2\r\n\tf1\r\n\t\tr1, r2\r\n\r\n  S1(db)",
		"S1(db)\nhierarchy: db[f1[r1,r2],f2]",
	} {
		if got := fmt.Sprint(answerWithStates(t, text).Hierarchy); got != want {
			t.Errorf("%q: %s, want %s", text, got, want)
		}
	}
	if a := answerWithStates(t, "hierarchy: IS1(db); S1(f)"); a.Hierarchy != nil {
		t.Errorf("the name of an exercise is read as %v", a.Hierarchy)
	}
	for text, want := range map[string]string{
		"hierarchy: db(f); S1(g)":               "g is not in the hierarchy",
		"hierarchy: db(f(r), g(r)); S1(db)":     "r has two parents, f and g",
		"hierarchy: db > f; f > db; S1(db)":     "db would be its own ancestor",
		"hierarchy: db > f > r, g > s; S1(db)":  "unclear which of several nodes is the parent",
		"hierarchy: db(f; S1(db)":               `expected a comma or ")"`,
		"hierarchy: db(f) S1(db)":               "expected a semicolon or a new line",
		"hierarchy: db(r9..r1); S1(db)":         "not a range of nodes",
		"hierarchy: db(f); r1(f) v1":            "cannot be combined",
		"hierarchy: p > p:5; S1(p)":             "write p_5 for p:5",
		"hierarchy: D > P12 > P12:7; r1(P12:7)": "write P12_7 for P12:7, here and in the steps",
		"hierarchy: db(AREA-1(a)); r1(a)":       "only ASCII letters, digits and underscores: write AREA_1 for AREA-1",
		"hierarchy: db > r1.1, r1.2; r1(db)":    "write r1_1 for r1.1",
		"hierarchy: db > r1..r1.9; r1(db)":      "write r1_9 for r1.9",
		"hierarchy: db > r1-r9; r1(db)":         "write r1_r9 (or the range r1..r9) for r1-r9",
		"hierarchy: db > File 1; r1(db)":        "write File_1 for File 1",
		"hierarchy: db > 1, 2; r1(db)":          "write n1 for 1",
		"hierarchy: db > Tabellä; r1(db)":       "only ASCII letters",
		"hierarchy:\n db\n  AREA-1\nr1(db)":     "write AREA_1 for AREA-1",
		"hierarchy: db > a_1; S1(a.1)":          "write a_1 for a.1",
		"hierarchy: db(":                        "expected the name of a node",
		"hierarchy: db(f)":                      "no operations",
	} {
		if _, _, _, err := schedule.ParseExercise(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", text, err, want)
		}
	}
}

// The request of T3 closes two cycles, and each victim must still see its own.
func TestStateBeforeEachVictim(t *testing.T) {
	victims := 0
	for _, s := range answerWithStates(t, "X3(p) S1(q) S2(q) S1(p) S2(p) X3(q)").Runs[0].Trace {
		if s.Decision != trace.Aborted {
			continue
		}
		if victims++; trace.CycleThrough(s.Txn, s.Before.Waits) == nil || trace.CycleThrough(s.Txn, s.State.Waits) != nil {
			t.Errorf("%v: waits %v before its abort, and %v after it", s.Txn, s.Before.Waits, s.State.Waits)
		}
	}
	if victims != 2 {
		t.Errorf("%d victims, want 2", victims)
	}
}
