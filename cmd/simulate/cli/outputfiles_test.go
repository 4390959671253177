package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestNameOfAnotherPictureFormatIsRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	for line, want := range map[string]string{
		"run --svg x.png":                    `svg: "x.png" is not allowed: want an SVG file`,
		"run --follow 1 --svg x.PDF":         "want an SVG file",
		"run --html x.pdf":                   "want an HTML file",
		"sensitivity --html x.svg":           "want an HTML file",
		"run --figures x.pdf":                "want a directory",
		"run --out results.csv":              "want a directory",
		"schedule r1(x) --svg x.svg":         "want a directory",
		"schedule r1(x) --timeline x.png":    "ending in .svg",
		"schedule r1(x) --precedence x.jpeg": "ending in .svg or .dot",
	} {
		_, stderr, code := command(brief, "", words(t, line)...)
		if code != exitBadInput || !strings.Contains(oneLine(stderr), want) {
			t.Errorf("%s: exit code %d and %q, want a refusal with %q", line, code, stderr, want)
		}
	}
	if left, _ := os.ReadDir("."); len(left) > 0 {
		t.Errorf("a refused command left %s behind", left[0].Name())
	}
	if err := os.Mkdir("old.svg", 0o777); err != nil {
		t.Fatal(err)
	}
	for path, kind := range map[string]outputKind{
		"x.SVG": svgOutput, "chart": svgOutput, "x.png.svg": svgOutput, "x.htm": htmlOutput, "run.trace": traceOutput,
		"theta-0.9": directoryOutput, "x.png/": directoryOutput, "old.svg": directoryOutput,
	} {
		if f := (outputFlag{textFlag{text: new(string), want: string(kind)}}); f.Set(path) != nil {
			t.Errorf("%s is refused as %s", path, kind)
		}
	}
}

func TestAnInputIsNoOutput(t *testing.T) {
	t.Chdir(t.TempDir())
	const run = "protocol: 2pl\ndistribution: uniform\nrequests: 50\nwarmup: 0s\n"
	write(t, "s.yaml", run)
	write(t, "own.yaml", run+"history: own.yaml\n")
	write(t, "r.json", stdoutOf(t, "run", "--spec", "s.yaml", "--format", "json"))
	before := contents(t, ".")
	for _, line := range []string{
		"run --spec ./s.yaml --history s.yaml", "run --spec=s.yaml --trace=s.yaml", "run --spec own.yaml", "report r.json --html r.json",
	} {
		wantOutput(t, line, exitBadInput, "is also an input of this command")
	}
	if d := cmp.Diff(before, contents(t, ".")); d != "" {
		t.Error(d)
	}
	wantOutput(t, "run --spec s.yaml --history r.json", exitOK, "your r.json will be kept in previous")
	if fileText(t, "previous/edited/r.json") != before["r.json"] {
		t.Error("r.json is lost")
	}
	for range 2 { // The value of --format names the output only by chance.
		wantOutput(t, "run --spec s.yaml --format json --history json", exitOK)
	}
}
