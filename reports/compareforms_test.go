package reports

import (
	"encoding/xml"
	"regexp"
	"strings"
	"testing"
)

// oddChanges is a comparison in which one run is worse, one differs, one is the same and one
// is missing, with names that are signs of Markdown and XML.
func oddChanges(t *testing.T) *Changes {
	t.Helper()
	row := func(digest string, rate float64, name string) *Result {
		return figured(digest, rate, 1, "protocol", name)
	}
	c, err := Compare(
		[]*Result{row("a", 100, "<b>|*x*"), row("a", 100, "differs"), row("a", 100, "same"), row("a", 100, "gone")},
		[]*Result{row("b", 50, "<b>|*x*"), row("b", 100, "differs"), row("a", 100, "same")}, 0.05)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestJUnit(t *testing.T) {
	for exact, failures := range map[bool]string{false: "2", true: "3"} {
		text, err := oddChanges(t).JUnit(exact)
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
	text := oddChanges(t).Markdown()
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
	text, err := oddChanges(t).JUnit(true)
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
