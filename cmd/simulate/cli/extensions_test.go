package cli

import (
	"runtime/debug"
	"strings"
	"testing"
)

func TestCommandsNameTheProgram(t *testing.T) {
	stock := &debug.BuildInfo{Path: "interleave/cmd/simulate", Main: debug.Module{Path: "interleave"}}
	custom := &debug.BuildInfo{Path: "example.org/x/cmd", Main: debug.Module{Path: "example.org/x"}}
	for _, c := range []struct {
		info       *debug.BuildInfo
		arg0, want string
	}{
		{nil, "./x", "simulate"},
		{stock, "./simulate-linux-amd64", "simulate"},
		{custom, "./x", "./x"},
		{custom, "my work/x", `"my work/x"`},
		{custom, "/tmp/go-build123/b001/exe/cmd", "go run example.org/x/cmd"},
		{custom, "/cache/0f/" + strings.Repeat("0f", 32) + "-d/cmd", "go run example.org/x/cmd"},
	} {
		got := programOf(c.info, c.arg0).invocation.Command("simulate run --seed 2")
		if want := c.want + " run --seed 2"; got != want {
			t.Errorf("%s: %q, want %q", c.arg0, got, want)
		}
	}
}
