package webform

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/cmd/internal/live"
	"interleave/sim/spec"
)

func TestOverloadPresetIsTheExample(t *testing.T) {
	commands := func(runs []spec.Run, err error) (all []string) {
		if err != nil {
			t.Fatal(err)
		}
		for i := range runs {
			all = append(all, runs[i].Command())
		}
		return all
	}
	text, err := os.ReadFile("../../../examples/overload.yaml")
	if err != nil {
		t.Fatal(err)
	}
	example := spec.New()
	if err := example.Load("overload.yaml", text); err != nil {
		t.Fatal(err)
	}
	link, err := live.ParseLink(strings.TrimPrefix(overloadLink, "command=run&"))
	if err != nil {
		t.Fatal(err)
	}
	_, runs, err := link.Open()
	if diff := cmp.Diff(commands(example.Expand()), commands(runs, err)); diff != "" {
		t.Errorf("the preset differs from the example:\n%s", diff)
	}
}
