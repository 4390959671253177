package stepwise

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"interleave/txnproto/schedule"
)

// TestFirstCommitterFollowsTheDefinition compares random schedules with Berenson et al. 1995, sec. 4.2:
// a transaction commits unless another has committed a write to one of its written items since it began.
func TestFirstCommitterFollowsTheDefinition(t *testing.T) {
	random, aborts := rand.New(rand.NewPCG(1, 2)), 0
	for range 100 {
		var ops []string
		var began, writes, left [4]int // writes: a set of items
		var lastCommit [3]int
		want := map[schedule.Txn]string{}
		for at := 1; len(want) < len(left); at++ {
			txn, item := random.IntN(len(left)), random.IntN(len(lastCommit))
			name := schedule.Txn(txn + 1)
			if want[name] != "" {
				continue
			}
			if began[txn] == 0 {
				began[txn], left[txn] = at, 1+random.IntN(3)
			}
			if left[txn]--; left[txn] >= 0 {
				kind := random.IntN(2)
				writes[txn] |= kind << item
				ops = append(ops, fmt.Sprintf("%c%d(%c)", "rw"[kind], name, 'x'+item))
				continue
			}
			ops, want[name] = append(ops, fmt.Sprintf("c%d", name)), "committed"
			after := lastCommit
			for i := range after {
				if writes[txn]>>i&1 == 1 {
					if after[i] = at; lastCommit[i] > began[txn] {
						want[name] = "aborted"
					}
				}
			}
			if want[name] == "committed" {
				lastCommit = after
			}
		}
		s, err := schedule.Parse(strings.Join(ops, " "))
		if err != nil {
			t.Fatal(err)
		}
		r, err := Run("si", map[string]string{"conflict": "first-committer"}, s, Options{})
		if err != nil {
			t.Fatal(err)
		}
		for _, got := range r.Transactions {
			if got.Outcome != want[got.Txn] {
				t.Fatalf("%v is %s, want %s:\n%s", got.Txn, got.Outcome, want[got.Txn], r.Report())
			}
		}
		for _, step := range r.Steps {
			if step.Event == StepAborted {
				aborts++
			}
			if step.Event == StepWaits || step.Event == StepAborted && (step.Op[0] != 'c' || want[txnNamed(r, step.By)] != "committed") {
				t.Fatalf("want no waits, and aborts only at commit and by a committed transaction:\n%s", r.Report())
			}
		}
	}
	if aborts < 20 {
		t.Errorf("%d aborts: the schedules have too few conflicts", aborts)
	}
}

func txnNamed(r *Result, name string) schedule.Txn {
	for _, t := range r.Transactions {
		if t.Txn.String() == name {
			return t.Txn
		}
	}
	return 0
}
