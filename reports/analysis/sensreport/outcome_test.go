package sensreport

import "testing"

func TestOutcomeOfARanking(t *testing.T) {
	for _, c := range []struct {
		leads    int
		statuses []Status
		want     Outcome
	}{
		{1, []Status{NotTried}, NothingTried},
		{0, []Status{NoLead}, NoRanking},
		{1, []Status{Holds, NotTried}, Robust},
		{1, []Status{Holds, Undecided}, PartlyUndecided},
		{1, []Status{Undecided, NotTried}, AllUndecided},
		{1, []Status{Holds, Undecided, Reverses}, Reversed},
	} {
		q := Question{First: "a", Second: "b", Leads: c.leads}
		for _, s := range c.statuses {
			q.Alternatives = append(q.Alternatives, Alternative{Status: s})
		}
		if got := q.Outcome(); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

func TestOutcomeOfASingleProtocol(t *testing.T) {
	for margin, want := range map[Ratio]Outcome{
		{1.05, 1.02, 1.1, 5}:  Moved,
		{0.95, 0.9, 0.98, 5}:  Moved,
		{1.049, 1.02, 1.1, 5}: Unmoved, // too small
		{1.05, 1.01, 1.1, 5}:  Unmoved, // the confidence intervals touch
		{1.05, 1.02, 1.1, 2}:  Unmoved, // only screened
	} {
		q := Question{First: "a", Margin: Ratio{1, 0.99, 1.01, 5}, Alternatives: []Alternative{{Status: NoLead, Margin: &margin}}}
		if got := q.Outcome(); got != want {
			t.Errorf("%+v: got %v, want %v", margin, got, want)
		}
	}
}

func TestAnAlternativeCountsOnce(t *testing.T) {
	x, y := Assumption{Flags: "x"}, Assumption{Flags: "y"}
	all := []Reversal{{Assumption: x, FirstPlace: true}, {Assumption: y}, {Assumption: x, FirstPlace: true}}
	r, tie := Report{Reversals: all}, Tie{Leads: all}
	if leaders, breaking := r.CountNewLeaders(&Question{}), tie.CountBreaking(); leaders != 1 || breaking != 2 {
		t.Errorf("%d change first place and %d break the tie, want 1 and 2", leaders, breaking)
	}
}
