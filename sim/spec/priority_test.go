package spec

import (
	"fmt"
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/workloads"
)

func TestPriorities(t *testing.T) {
	w := &workloads.FuncWorkload{Names: []string{"short", "long", "audit"}, Priorities: []txnproto.Priority{3, 1}}
	for _, c := range []struct{ setting, want string }{
		{"", "[3 1 0]"},
		{"none", "<nil>"},
		{"long=255, audit = 2", "[3 255 2]"},
		{"short=0,long=0", "<nil>"},
		{"lnog=1", `class "lnog" is unknown`},
		{"long=256", `"long=256" is not allowed`},
		{"long=-1", `"long=-1" is not allowed`},
		{"long", `"long" is not allowed`},
		{"=1", `"=1" is not allowed`},
		{"long=1,long=2", "given twice"},
	} {
		r := Run{Priority: c.setting}
		p, err := r.Traffic().Priorities(w)
		got := fmt.Sprint(p)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%q: %s, want %s", c.setting, got, c.want)
		}
	}
}
