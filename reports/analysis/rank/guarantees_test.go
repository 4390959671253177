package rank

import (
	"testing"

	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/reports/result/note"
)

func TestRowsThatPromiseOrDoLessCannotLead(t *testing.T) {
	stale := func(r *result.Result) { r.FollowerReads = &result.FollowerReads{Transactions: 1} }
	noted := func(k note.Kind) func(*result.Result) {
		return func(r *result.Result) { r.AddNotes(finding.Note(k, note.Args{})) }
	}
	for _, c := range []struct {
		flaw func(*result.Result)
		want Mark
	}{{stale, MarkWeaker}, {noted(finding.WaitClauseIgnored), MarkUnranked}, {noted(finding.PrioritiesIgnored), MarkUnranked}} {
		fast, slow := fake.Executed("occ", 200, result.Execution{}), fake.Executed("2pl", 100, result.Execution{})
		c.flaw(fast)
		conf := &Arrange(ByThroughput, []*result.Result{fast, slow}).Configurations[0]
		if got := conf.Standing().Mark(&conf.Variants[0]); got != c.want {
			t.Errorf("mark %s, want %s", got, c.want)
		}
	}
}

func TestLessDurableRowsCannotLead(t *testing.T) {
	for _, c := range []struct {
		setting, own, rivals, name, advice string
	}{
		{"replicas", "1", "3", "occ (replicas 1)", "--replicas 3"},
		{"replication", "none", "raft", "occ (replicas 1)", "--replication raft"},
		{"full-replication", "async", "sync", "occ (async)", "--full-replication sync"},
	} {
		row := func(protocol string, rate float64, value string) *result.Result {
			settings := []any{c.setting, value}
			if c.setting != "replicas" {
				settings = append(settings, "replicas", "3")
			}
			r := fake.Executed(protocol, rate, result.Execution{}, settings...)
			r.ConditionalSettings = []string{c.setting}
			if value == "async" {
				r.RegionLoss = &result.RegionLoss{}
			}
			return r
		}
		s := Arrange(ByThroughput, []*result.Result{row("occ", 200, c.own), row("2pl", 100, c.rivals)}).Configurations[0].Standing()
		found := s.Caveats(1).Only(finding.UnequalSettings)
		if s.Outcome != Withheld || s.Others[0].Name != c.name || len(found) != 1 || found[0].Advice.String() != c.advice {
			t.Errorf("%s: outcome %d for %q, with %+v", c.setting, s.Outcome, s.Others[0].Name, found)
		}
		s = Arrange(ByThroughput, []*result.Result{row("occ", 100, c.own), row("2pl", 200, c.rivals)}).Configurations[0].Standing()
		if s.Best() != "2pl" {
			t.Errorf("%s: the more durable row does not lead", c.setting)
		}
	}
}

func TestOneSeedWithFaultsHasItsUnequalSettings(t *testing.T) {
	for rate, want := range map[float64]bool{200: true, 100: false, 50: false} { // order: independent cases
		procedures := fake.Executed("aria", rate, result.Execution{Defaults: map[string]string{"logic": "node"}}, "logic", "node")
		interactive := fake.Executed("2pl", 100, result.Execution{})
		for _, r := range []*result.Result{procedures, interactive} {
			r.Confidence = result.Confidence{}
			fake.AddFault(r, result.Availability{Verdict: result.Recovered})
		}
		s := Arrange(ByThroughput, []*result.Result{procedures, interactive}).Configurations[0].Standing()
		if got := s.Caveats(1).Has(finding.UnequalSettings); s.Outcome != Untested || got != want {
			t.Errorf("%v against 100: outcome %d, caveat %v, want %v", rate, s.Outcome, got, want)
		}
	}
}
