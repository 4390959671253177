package stepwise

import (
	"strings"
	"testing"

	"interleave/txnproto/schedule"
)

func TestTableOmitsUnknownValues(t *testing.T) {
	for text, want := range map[string]bool{"w1(x) c1": false, "w1(x=1) c1": true} {
		s, err := schedule.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		r, err := Run("2pl", nil, s, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got := Table([]*Result{r}); strings.Contains(got, "final values") != want || !strings.Contains(got, "serializable") {
			t.Errorf("%s: want the column of final values: %t\n%s", text, want, got)
		}
	}
}
