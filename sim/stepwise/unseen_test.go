package stepwise

import (
	"slices"
	"testing"

	"interleave/sim/stepwise/trace"
)

func TestUnseenWritesAreExplained(t *testing.T) {
	dirtyReads := map[string]string{"transaction_isolation": "read-uncommitted"}
	for _, c := range []struct {
		protocol string
		param    map[string]string
		text     string
		private  []int // the numbers of the steps
		unseen   []string
	}{
		{"occ", nil, "w1(x) w2(y) w1(y) w2(z) c1 c2", []int{2, 3}, nil},
		{"occ", nil, "w1(x) r2(x) a1 c2", []int{1}, []string{"T1's write of x is still private"}},
		{"occ", nil, "w1(x) w2(x) c2 r1(x) c1", []int{1, 2}, []string{"T2's write of x does not replace its own"}},
		{"occ", nil, "w1(x) w2(x) c2 c1 r3(x)", []int{1, 2}, []string{"T2's write of x is ordered before that of T1"}},
		{"si", nil, "r2(y) w1(x) c1 r2(x) c2", nil, []string{"T1's write of x was committed after its snapshot"}},
		{"si", nil, "a=1 b=2; d1(a) w1(b) r2[a..b]", []int{1, 2}, []string{"T1's write of a is still private", "T1's write of b is still private"}},
		{"mvto", nil, "b1 w2(x) c2 r1(x) c1", nil, []string{"T2's write of x has a later timestamp"}},
		{"mvto", nil, "b1 w2(x) c2 w1(x) r3(x)", []int{4}, []string{"T1's write of x is ordered before that of T2"}},
		{"bamboo", nil, "b1 w2(x) r1(x)", nil, []string{"T2's write of x has a later timestamp"}},
		{"percolator", nil, "w1(x) r2(x) c1 c2", nil, []string{"T1's write of x is still private"}}, // its write has its own explanation

		// In these, every read returns the last write that has not been undone.
		{"occ", nil, "w1(x) r1(x) c1 r2(x) w2(x) c2", nil, nil},
		{"occ", nil, "w1(x) a1 r2(x) c2", nil, nil},
		{"occ", nil, "s1(p) w1(x) rb1(p) r2(x) c1 c2", nil, nil},
		{"2pl", nil, "w1(x) r2(x) c1 c2", nil, nil},
		{"2pl-basic", nil, "w1(x) r2(x) w2(x) c1 c2", nil, nil},
		{"innodb", dirtyReads, "w1(x) r2(x) a1 c2", nil, nil},
	} {
		r := mustRun(t, c.protocol, c.param, c.text, Options{})
		var private []int
		var unseen []string
		for _, s := range r.Trace {
			if s.Reason.Kind == trace.PrivateCopy {
				private = append(private, s.Number)
			}
			unseen = append(unseen, s.Reason.Unseen...)
		}
		if !slices.Equal(private, c.private) || !slices.Equal(unseen, c.unseen) {
			t.Errorf("%s: %s: private writes %v and reasons %q, want %v and %q", c.protocol, c.text, private, unseen, c.private, c.unseen)
		}
	}
}
