package tune

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/txnproto"
)

// describeSettings returns a line for each setting, with its values and its dependency.
func describeSettings(all []setting) []string {
	var lines []string
	for _, s := range all {
		line := fmt.Sprint(s.name, " ", s.values)
		if at := slices.IndexFunc(all, func(o setting) bool { return o.name == s.dependsOn }); at >= 0 {
			enabling := slices.DeleteFunc(slices.Clone(all[at].values), func(v string) bool { return !s.enabledBy(v) })
			line += fmt.Sprint(" if ", s.dependsOn, " ", enabling)
		}
		lines = append(lines, line)
	}
	return lines
}

func TestSearchSpaceOfBuiltinProtocols(t *testing.T) {
	var all []string
	for _, p := range txnproto.AllProtocols() {
		all = append(all, describeSettings(paramSettings(p))...)
		for _, d := range p.Params {
			if c := d.Requires; c.Param != "" {
				if _, err := txnproto.NewParams(p.Name, p.Params, map[string]string{c.Param: c.Value}); err != nil {
					t.Errorf("%s requires %v: %v", d.Name, c, err)
				}
			}
		}
	}
	for _, want := range []string{"pipelining [false true] if one-phase [false]", "if detect [interval]"} {
		if !slices.ContainsFunc(all, func(line string) bool { return strings.HasSuffix(line, want) }) {
			t.Errorf("no built-in parameter has the search space %q", want)
		}
	}
}

func TestSearchSpaceFollowsTheDeclarations(t *testing.T) {
	flag := func(name string, requires txnproto.ParamCondition) txnproto.Param {
		return txnproto.Param{Name: name, Kind: txnproto.ParamBool, Default: "false", Requires: requires}
	}
	p := *txnproto.MustProtocol("external")
	p.Params = []txnproto.Param{
		{Name: "lock-mode", Kind: txnproto.ParamChoice, Default: "a", Choices: []string{"a", "b-c"}},
		{Name: "batch", Kind: txnproto.ParamInt, Default: "1", Min: 0, Max: 8},
		flag("typed", txnproto.ParamCondition{Param: "lock-mode", Value: "a"}),
		flag("above", txnproto.ParamCondition{Param: "batch", Value: "6", Above: true}),
	}
	want := []string{
		"lock-mode [a b-c]",
		"batch [0 1 2 3 4 5 6 7 8]",
		"typed [false true] if lock-mode [a]",
		"above [false true] if batch [7 8]",
	}
	if got := describeSettings(paramSettings(&p)); !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}
