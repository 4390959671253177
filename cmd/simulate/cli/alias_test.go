package cli

import (
	"strings"
	"testing"

	"interleave/internal/base/names"
)

// Stored specs and links have the former names of renamed settings.
func TestFormerKeysOpen(t *testing.T) {
	const sql = "run --sql ../../../examples/transfer.sql --schema ../../../examples/bank.sql --print-spec"
	for _, c := range []struct{ line, spec, want string }{
		{"run --print-spec --spec -", "Nodes: 5", "\nnodes: 5 "},
		{"run --print-spec --spec -", "machines: 5", "\nnodes: 5 "},
		{"run --print-spec --link protocol=2pl&machines=5", "", "\nnodes: 5 "},
		{sql + " --spec -", "holds: select true", "\ninvariant: \"select true\" "},
		{"run --spec -", "nodes: 4\nmachines: 5", "nodes is given twice"},
	} {
		if out, errs, _ := command(brief, c.spec, strings.Fields(c.line)...); !strings.Contains(out+errs, c.want) {
			t.Errorf("%s with %q: want %q in\n%s%s", c.line, c.spec, c.want, out, errs)
		}
	}
}

func TestFormerFlagsAreUnknown(t *testing.T) {
	for _, a := range names.Aliases {
		wantOutput(t, "run --"+a.Name, exitBadInput, "flag --"+a.Name+" is unknown: did you mean --"+a.Alias+"?")
	}
}
