package rank

import (
	"testing"

	"interleave/internal/base/note"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestRowsThatPromiseOrDoLessCannotLead(t *testing.T) {
	stale := func(r *result.Result) { r.FollowerReads = &result.FollowerReads{Transactions: 1} }
	noted := func(k note.Kind) func(*result.Result) {
		return func(r *result.Result) { r.AddNotes(k.With(note.Args{})) }
	}
	for _, c := range []struct {
		flaw func(*result.Result)
		want Mark
	}{{stale, MarkWeaker}, {noted(note.WaitClauseIgnored), MarkUnranked}, {noted(note.PrioritiesIgnored), MarkUnranked}} {
		fast, slow := fake.Executed("occ", 200, result.Execution{}), fake.Executed("2pl", 100, result.Execution{})
		c.flaw(fast)
		conf := &Arrange(ByThroughput, []*result.Result{fast, slow}).Configurations[0]
		if got := conf.Standing().Mark(&conf.Variants[0]); got != c.want {
			t.Errorf("mark %s, want %s", got, c.want)
		}
	}
}
