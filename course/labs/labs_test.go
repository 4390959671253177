package labs

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"interleave/internal/base/layout"
	_ "interleave/txnproto/protocols"
)

func mustOpen(t *testing.T, name string) *Lab {
	t.Helper()
	l, err := Open(name)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func mustPlay(t *testing.T, l *Lab) []Outcome {
	t.Helper()
	all, err := l.Play(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// TestLabs checks every lab's outcomes against its expectations, and its screen against
// testdata. The flag -rewrite updates only the screens.
func TestLabs(t *testing.T) {
	for _, name := range Names() {
		t.Run(name, func(t *testing.T) {
			l := mustOpen(t, name)
			all := mustPlay(t, l)
			for _, v := range violations(name, all) {
				t.Error(v)
			}
			if holding := l.Predict.holding(all); len(holding) != 1 {
				t.Errorf("the answers %v of the prediction hold, want exactly one", holding)
			}
			text := l.Text(all, layout.ScreenWidth)
			if n := strings.Count(text, "\n"); n > 40 {
				t.Errorf("the screen has %d lines, want at most 40", n)
			}
			for line := range strings.SplitSeq(text+l.Details(all), "\n") {
				if layout.Width(line) > layout.ScreenWidth {
					t.Errorf("line too wide: %s", line)
				}
			}
			datadriven.RunTest(t, filepath.Join("testdata", "screens", name), func(*testing.T, *datadriven.TestData) string { return text })
		})
	}
}

// A lab without tables, as version 0.2.0 wrote them, gets a summary of each case.
func TestLabsNameExistingPaths(t *testing.T) {
	path := regexp.MustCompile(`\b(?:cmd|docs|examples|internal|scripts|sim|txnproto)/[\w./-]*\w`)
	files, _ := filepath.Glob("*/*.*") // the pattern is valid
	found := 0
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if filepath.Ext(file) == ".go" {
			continue
		}
		for _, name := range path.FindAllString(string(text), -1) {
			found++
			if _, err := os.Stat(filepath.Join("../..", name)); err != nil {
				t.Errorf("%s: %v", file, err)
			}
		}
	}
	if found == 0 {
		t.Error("no lab names a path")
	}
}

func TestDefaultTable(t *testing.T) {
	for name, want := range map[string]string{
		"early-release":       "B reads 1000, then 2100; accounts: (id, balance) = (1, 900), (2, 2100); anomaly: read skew",
		"conversion-deadlock": "T1 waits for T2; T2 waits for T1; committed: T3, T1; aborted: T2 (deadlock victim)",
		"one-in-stock":        "qty = 0, sold = 1; 20 committed, 0 aborted",
	} {
		l := mustOpen(t, name)
		l.Tables = nil
		if got := l.Text(mustPlay(t, l), 200); !strings.Contains(got, want) {
			t.Errorf("%s: want %q in\n%s", name, want, got)
		}
	}
}

func TestRunDetailsShowInputs(t *testing.T) {
	l := mustOpen(t, "one-in-stock")
	got := l.Details(mustPlay(t, l))
	for _, want := range []string{"clients=20", "where id = 1 and qty > 0;"} {
		if !strings.Contains(got, want) {
			t.Errorf("want %q in\n%s", want, got)
		}
	}
}

// Cases that differ only in a protocol parameter must be distinguishable.
func TestDetailsShowParameters(t *testing.T) {
	l := mustOpen(t, "conversion-deadlock")
	if got, want := l.Details(mustPlay(t, l)), "update locks (2pl, update-lock=u)"; !strings.Contains(got, want) {
		t.Errorf("want %q in\n%s", want, got)
	}
}

func TestMisspelledName(t *testing.T) {
	if _, err := Open("writeskew"); err == nil || !strings.Contains(err.Error(), `did you mean "write-skew"?`) {
		t.Errorf("got %v, want a suggestion", err)
	}
}

func TestColour(t *testing.T) {
	l := mustOpen(t, "two-transfers")
	all := mustPlay(t, l)
	var b layout.Styled
	if err := l.WriteText(&b, all, layout.ScreenWidth); err != nil {
		t.Fatal(err)
	}
	style := layout.StylerFor(&b)
	for _, want := range []string{style.Bad("ERROR 40P01:"), style.Bad("(40P01)"), style.Wait("B waits for A")} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("%q is not marked", layout.Plain(want))
		}
	}
	if layout.Plain(b.String()) != l.Text(all, layout.ScreenWidth) {
		t.Error("colour changes the layout")
	}
}

func TestValuesAreDocumented(t *testing.T) {
	doc, err := os.ReadFile("../../docs/reference/schedules.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(doc), "\n## Lab files\n")
	for name, v := range values { // order: each is checked alone
		if usage := strings.TrimSpace(name + " " + v.argument); !strings.Contains(section, "`"+usage+"`") {
			t.Errorf("docs/reference/schedules.md does not describe %q", usage)
		}
	}
}

// TestOwnLab: a copy can be changed, and shows what is true then.
func TestOwnLab(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "mine")
	l, err := Open("invariant")
	if err != nil {
		t.Fatal(err)
	}
	if err := l.Copy(folder); err != nil {
		t.Fatal(err)
	}
	if err := l.Copy(folder); err == nil || !strings.Contains(err.Error(), "already exists") {
		t.Errorf("a second copy: %v", err)
	}
	file := filepath.Join(folder, "slip.sql")
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(strings.ReplaceAll(string(text), "+ 70 ", "+ 700 ")), 0o666); err != nil {
		t.Fatal(err)
	}
	if l, err = Open(folder); err != nil {
		t.Fatal(err)
	}
	all, err := l.Play(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(all[0].Text, "A sees 6500") {
		t.Errorf("without the slip: %s", all[0].Text)
	}
}

func TestNotesAndMultilineNames(t *testing.T) {
	folder := t.TempDir()
	text := "question: Why?\ncases: [{name: \"two\\nlines\", run: {rate: 1.500, requests: 5, distribution: uniform, replication: quorum}}]"
	if err := os.WriteFile(filepath.Join(folder, fileName), []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	l, err := Open(folder)
	if err != nil {
		t.Fatal(err)
	}
	all, err := l.Play(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if notes := strings.Join(notes(all), " "); l.Cases[0].Name != "two lines" || !strings.Contains(notes, "1500") {
		t.Errorf("name %q, notes %q", l.Cases[0].Name, notes)
	}
}

// TestBadLabs: errors name the lab and what is wrong.
func TestBadLabs(t *testing.T) {
	const tables = "question: Why?\ncases: [{name: a, schedule: r1(x)}]\ntables: "
	for text, want := range map[string]string{
		tables + "[{title: t}]":                                     "table 1: no values",
		tables + "[{values: [wait]}]":                               `value "wait": want one of aborts,`,
		tables + "[{values: [states]}]":                             "want states TRANSACTION",
		tables + "[{values: [states T9]}]":                          `"states T9" applies to no case: want a schedule with transaction "T9"`,
		tables + "[{values: [show n]}]":                             `want a show query with a column "n"`,
		tables + "[{values: [fsyncs]}]":                             "want a run case",
		tables + "[{values: [read-phase T1]}]":                      "under an optimistic protocol",
		"question: Why?\ncases: [{name: a, run: {clients: 4}}]":     "single value for distribution (now uniform,zipfian)",
		"question: Why?\ncases: [{name: a, run: {clients: '2,4'}}]": "single value for clients (now 2,4)",
		"question: Why?":                                            "want a question and cases",
		"question: Why?\ncases: [{name: a}]":                        "want a name and one of steps, schedule or run",
		"question: Why?\ncases: [{name: a, step: x}]":               `unknown field "step"`,
		"question: Why?\ncases: [{name: a, steps: x}]":              "a: open x: ",
		"question: Why?\ncases: [{name: a, schedule: 'q1(x)'}]":     `unknown operation "q1"`,
		"question: Why?\ncases: [{name: a, run: {clients: -1}}]":    "clients",
	} {
		folder := t.TempDir()
		if err := os.WriteFile(filepath.Join(folder, fileName), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		l, err := Open(folder)
		if err == nil {
			_, err = l.Play(t.Context())
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s\ngot  %v\nwant %s", text, err, want)
		}
	}
	if _, err := Open("none"); err == nil || !strings.Contains(err.Error(), "last-seat") {
		t.Errorf("an unknown name: %v", err)
	}
}
