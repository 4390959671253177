package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"interleave/internal/testutil/platform"
	"interleave/sim"
	"interleave/txnproto"
)

// everyProtocol is the list of all protocols in messages. Expected output has other words
// for it, and stays as it is when there is one more.
func everyProtocol() string {
	var names []string
	for _, p := range txnproto.AllProtocols() {
		names = append(names, p.Name)
	}
	return strings.Join(names, ", ")
}

// eachScenario runs test with the absolute path of each testdata/*.txt. The rest of that directory is not scenarios.
func eachScenario(t *testing.T, test func(t *testing.T, path string)) {
	names, _ := filepath.Glob("testdata/*.txt")
	if len(names) == 0 {
		t.Fatal("testdata has no scenarios")
	}
	for _, name := range names {
		path, err := filepath.Abs(name)
		if err != nil {
			t.Fatal(err)
		}
		t.Run(strings.TrimSuffix(filepath.Base(name), ".txt"), func(t *testing.T) { test(t, path) })
	}
}

// TestScenarios runs the command lines of testdata/*.txt, one a line, in an
// empty directory of each file's. The directive stdin keeps its input for the
// next command; write makes a file of it, cat shows files.
func TestScenarios(t *testing.T) {
	eachScenario(t, func(t *testing.T, path string) {
		t.Chdir(t.TempDir())
		stdin := ""
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			switch d.Cmd {
			case "stdin":
				stdin = d.Input + "\n"
				return ""
			case "write":
				if err := os.WriteFile(d.CmdArgs[0].Key, []byte(d.Input+"\n"), 0o600); err != nil {
					t.Fatal(err)
				}
				return ""
			case "cat":
				var b strings.Builder
				for name := range strings.SplitSeq(d.Input, "\n") {
					text, err := os.ReadFile(name)
					if err != nil {
						t.Fatal(err)
					}
					b.Write(text)
				}
				return b.String()
			case "simulate":
				var b strings.Builder
				for line := range strings.SplitSeq(d.Input, "\n") {
					line = strings.ReplaceAll(line, "/dev/null", os.DevNull)
					out, errs, code := command(sim.Run, stdin, words(t, line)...)
					b.WriteString(strings.ReplaceAll(out+errs, everyProtocol(), "(every protocol)"))
					if code != 0 {
						fmt.Fprintf(&b, "[exit %d]\n", code)
					}
				}
				if platform.Neutral(b.String()) == platform.Neutral(d.Expected) {
					return d.Expected
				}
				return b.String()
			default:
				t.Fatalf("unknown directive %s", d.Cmd)
				return ""
			}
		})
	})
}
