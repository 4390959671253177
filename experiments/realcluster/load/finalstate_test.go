package load

import (
	"fmt"
	"testing"

	"interleave/txnproto"
)

func TestReplicasAreCompared(t *testing.T) {
	a, b := txnproto.Row{Key: 1, Value: 10, Version: 1, Exists: true}, txnproto.Row{Key: 5, Version: 2}
	for _, c := range []struct {
		follower []txnproto.Row
		key      string
	}{
		{[]txnproto.Row{b, a}, ""},
		{[]txnproto.Row{a}, "5"},
		{[]txnproto.Row{b}, "1"},
		{[]txnproto.Row{a, b, {Key: 9}}, "9"},
		{[]txnproto.Row{a, {Key: 5, Version: 3}}, "5"},
		{[]txnproto.Row{{Key: 1, Value: 11, Version: 1, Exists: true}, b}, "1"},
	} {
		want := ""
		if c.key != "" {
			want = "the replicas of s1 on n2 and n1 differ at " + c.key
		}
		final := FinalState{{0: c.follower}, {0: {a, b}}, {0: {a, b}}}
		if got := final.difference([][]int{{1, 2, 0}}, func(k txnproto.Key) string { return fmt.Sprint(k) }); got != want {
			t.Errorf("%v: got %q, want %q", c.follower, got, want)
		}
	}
}
