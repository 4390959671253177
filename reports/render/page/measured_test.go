package page

import (
	"regexp"
	"strings"
	"testing"

	"interleave/reports/finding"
	"interleave/reports/result/fake"
	"interleave/reports/result/note"
)

func TestErrorsComeFirstAndPredictionsDoNotCompete(t *testing.T) {
	results := append(fake.Fitted("2pl", "0s", "1ms", 485, 100), fake.Fitted("occ", "0s", "1ms", 300, 200)...)
	results[1].AddNotes(finding.Note(finding.MachineBusy, note.Args{}))
	var b strings.Builder
	if err := Write(&b, results, nil, About{}); err != nil {
		t.Fatal(err)
	}
	first, rest, _ := strings.Cut(b.String(), "<nav")
	if strings.Contains(first, "cpu-log") || !strings.Contains(rest, "cpu-log") {
		t.Error("want the fitted costs beside the errors, and not in the heading")
	}
	for _, want := range []string{"<b>OCC measured</b> has the highest", "median error of 217.5%", "385.0%", "50.0%", "busy CPUs", ">measured on servers, with no added delays ·"} {
		if !strings.Contains(first, want) {
			t.Errorf("the first screen lacks %q", want)
		}
	}
	for _, name := range regexp.MustCompile(`<b>.*?</b>`).FindAllString(first, -1) {
		if !strings.Contains(name, "measured") {
			t.Errorf("a conclusion names the prediction %s", name)
		}
	}
}
