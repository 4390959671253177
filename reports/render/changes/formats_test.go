package changes

import (
	"bytes"
	"encoding/xml"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/regress"
	"interleave/reports/render/export"
	"interleave/reports/render/prose"
	"interleave/reports/render/suggest"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/workloads/sql/sqlpack"
)

// view presents a report as simulate compare does.
func view(report *regress.Report, width int) View {
	return View{Report: report, Printer: prose.Printer{Width: width, Suggest: suggest.Context{Command: suggest.Compare}}}
}

func TestCompareNamesChangedFiles(t *testing.T) {
	run := func(texts map[string]string) *result.Result {
		return fake.Run("d", 1000, 10, sqlpack.Setting, sqlpack.Pack(slices.Sorted(maps.Keys(texts)), texts))
	}
	stored := func(r *result.Result) *result.Result {
		var text bytes.Buffer
		if err := export.WriteJSON(&text, rank.ByThroughput, []*result.Result{r}, ""); err != nil {
			t.Fatal(err)
		}
		results, err := result.ReadJSON(&text)
		if err != nil {
			t.Fatal(err)
		}
		return results[0]
	}
	old := run(map[string]string{"a.sql": "select 1;\nselect 2;", "b.sql": "select 3;", "same.sql": "select 4;"})
	new := run(map[string]string{"a.sql": "select 1;\n/*\n==== banner\n*/", "c\x1b.sql": "select 3;", "same.sql": "select 4;"})
	const want = `settings that differ: file a.sql changed · file b.sql removed · file c\x1b.sql added` + "\n"
	for _, c := range []struct {
		old, new []*result.Result
		want     string
	}{
		{[]*result.Result{old}, []*result.Result{new}, want},
		{[]*result.Result{stored(old)}, []*result.Result{stored(new)}, want},
		{[]*result.Result{stored(old), stored(new)}, []*result.Result{stored(old)}, "MISSING  2pl, sql-files sha256:"},
	} {
		report, err := regress.Compare(c.old, c.new, regress.Uniform(0.05))
		if err != nil {
			t.Fatal(err)
		}
		junit, err := junitOf(report, true)
		text := view(report, 120).Text() + view(report, layout.ScreenWidth).Text() + view(report, layout.ScreenWidth).Markdown() + junit
		if err != nil || !strings.Contains(text, c.want) || strings.Contains(text, "select") {
			t.Errorf("%v: want %q and no SQL:\n%s", err, c.want, text)
		}
	}
}

// oddChanges is a comparison in which one run is worse, one differs, one is the same and one
// is missing, with names that are signs of Markdown and XML.
func oddChanges(t *testing.T) *regress.Report {
	t.Helper()
	row := func(digest string, rate float64, name string) *result.Result {
		return fake.Run(digest, rate, 1, "protocol", name)
	}
	c, err := regress.Compare(
		[]*result.Result{row("a", 100, "<b>|*x*"), row("a", 100, "differs"), row("a", 100, "same"), row("a", 100, "gone")},
		[]*result.Result{row("b", 50, "<b>|*x*"), row("b", 100, "differs"), row("a", 100, "same")}, regress.Uniform(0.05))
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestJUnit(t *testing.T) {
	for exact, failures := range map[bool]string{false: "2", true: "3"} {
		text, err := junitOf(oddChanges(t), exact)
		if err != nil {
			t.Fatal(err)
		}
		var suite struct {
			Tests    int `xml:"tests,attr"`
			Failures int `xml:"failures,attr"`
			Cases    []struct {
				Name    string `xml:"name,attr"`
				Failure *struct {
					Message string `xml:"message,attr"`
					Type    string `xml:"type,attr"`
					Text    string `xml:",chardata"`
				} `xml:"failure"`
			} `xml:"testcase"`
		}
		d := xml.NewDecoder(strings.NewReader(text))
		if err := d.Decode(&suite); err != nil {
			t.Fatalf("%v:\n%s", err, text)
		}
		if suite.Tests != 4 || len(suite.Cases) != 4 || !strings.Contains(text, `failures="`+failures+`"`) || strings.Count(text, "<failure") != suite.Failures {
			t.Errorf("exact %v: want 4 runs, of which %s fail:\n%s", exact, failures, text)
		}
		if f := suite.Cases[0]; f.Name != "<b>|*x*" || f.Failure == nil || !strings.HasPrefix(f.Failure.Message, "REGRESSION: throughput") || f.Failure.Text != "reproduce: simulate run --again" {
			t.Errorf("%+v:\n%s", f, text)
		}
	}
}

// TestMarkdown: every row of the table has as many cells as its heading, and no name is
// taken for a sign.
func TestMarkdown(t *testing.T) {
	text := view(oddChanges(t), layout.ScreenWidth).Markdown()
	bar := regexp.MustCompile(`(^|[^\\])\|`)
	rows := 0
	for line := range strings.SplitSeq(text, "\n") {
		if !strings.HasPrefix(line, "|") {
			continue
		}
		rows++
		if n := len(bar.FindAllString(line, -1)); n != 7 {
			t.Errorf("%d bars, want 7: %s", n, line)
		}
	}
	if want := 2 + 2*(1+4); rows != want { // two runs, each with its name and four metrics
		t.Errorf("%d rows, want %d", rows, want)
	}
	for _, want := range []string{"**REGRESSION** \\<b\\>\\|\\*x\\*: throughput\n\n```console\nsimulate run --again\n```\n", "**MISSING** gone, seed 1\n", "\n\n| metric | baseline | new | change |"} {
		if !strings.Contains(text, want) {
			t.Errorf("want %q:\n%s", want, text)
		}
	}
}

// The requirements are those of JUnit.xsd in github.com/windyroad/JUnit-Schema.
func TestJUnitFollowsAntSchema(t *testing.T) {
	required := map[string]string{
		"testsuite": "name timestamp hostname tests failures errors time",
		"testcase":  "name classname time",
		"failure":   "type",
	}
	text, err := junitOf(oddChanges(t), true)
	if err != nil {
		t.Fatal(err)
	}
	order := ""
	for _, tag := range regexp.MustCompile(`<([a-z-]+)[^>]*>`).FindAllStringSubmatch(text, -1) {
		order += tag[1] + " "
		for name := range strings.FieldsSeq(required[tag[1]]) {
			if !regexp.MustCompile(" " + name + `="[^"]`).MatchString(tag[0]) {
				t.Errorf("%s lacks %s", tag[0], name)
			}
		}
	}
	if !regexp.MustCompile(`^testsuite properties (testcase (failure )?)+system-out system-err $`).MatchString(order) {
		t.Errorf("elements: %s", order)
	}
	if !regexp.MustCompile(`timestamp="\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d"`).MatchString(text) {
		t.Errorf("want a timestamp without a time zone:\n%s", text)
	}
}

func junitOf(report *regress.Report, exact bool) (string, error) {
	suite := NewSuite("simulate compare")
	suite.Add("compare", view(report, layout.ScreenWidth), exact)
	return suite.XML()
}
