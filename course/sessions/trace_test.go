package sessions

import (
	"fmt"
	"slices"
	"testing"
)

// B's commit is deferred until its update has resumed, and keeps its number.
func TestTraceOfABlockedSession(t *testing.T) {
	s, err := Parse("test", `create table t (id int primary key, n int); insert into t values (1, 0);
		A: begin; B: begin; A: update t set n = 1; B: update t set n = 2; B: commit; A: rollback; A: select nope`)
	if err != nil {
		t.Fatal(err)
	}
	all, err := s.RunOrders("postgres", nil, [][]int{s.Orders[0], s.Orders[0]}, 1)
	if err != nil {
		t.Fatal(err)
	}
	r := all[0]
	var got []string
	for _, step := range r.Trace {
		got = append(got, fmt.Sprintf("%d %s %s %t %v", step.Number, r.SessionNames[step.Txn], step.Decision, step.Resumed, r.SessionNames.Of(step.Reason.Txns(false))))
	}
	want := []string{
		"1 A begun false []", "2 B begun false []", "3 A done false []", "4 B blocked false [A]",
		"6 A rolled-back false []", "4 B done true []", "5 B committed false []", "7 A failed false []",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if wait, end := r.Events[3], r.Events[5]; !wait.Waits || !slices.Equal(wait.For, []string{"A"}) || !end.Late || end.Tag != "UPDATE 1" {
		t.Errorf("the wait has the events %+v and %+v", wait, end)
	}
	if repeated := all[1]; repeated.Trace != nil || len(repeated.Events) != len(want) {
		t.Errorf("a repeated outcome has %d steps and %d events, want 0 and %d", len(repeated.Trace), len(repeated.Events), len(want))
	}
}
