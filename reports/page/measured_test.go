package page

import (
	"regexp"
	"strings"
	"testing"

	"interleave/internal/base/note"
	"interleave/internal/testutil/fake"
)

func TestErrorsComeFirstAndPredictionsDoNotCompete(t *testing.T) {
	results := append(fake.Fitted("2pl", "0s", "1ms", 485, 100), fake.Fitted("occ", "0s", "1ms", 300, 200)...)
	results[1].AddNotes(note.MachineBusy.Note())
	var b strings.Builder
	if err := Write(&b, results, nil, About{}); err != nil {
		t.Fatal(err)
	}
	header, rest, _ := strings.Cut(b.String(), "<main>")
	first, rest, _ := strings.Cut(rest, "</section>")
	opening, _, _ := strings.Cut(rest, "</section>")
	if strings.Contains(header, "cpu-log") || !strings.Contains(first, "cpu-log") {
		t.Error("want the fitted costs beside the errors, and not in the heading")
	}
	if !strings.Contains(first, "385.0%") || !strings.Contains(first, "50.0%") {
		t.Errorf("the first section lacks the errors:\n%s", first)
	}
	if !strings.Contains(opening, "<b>occ measured</b> has the highest") || !strings.Contains(opening, "busy CPUs") {
		t.Errorf("the results lack the measured leader or the caveat:\n%s", opening)
	}
	for _, name := range regexp.MustCompile(`<b>.*?</b>`).FindAllString(rest, -1) {
		if !strings.Contains(name, "measured") {
			t.Errorf("a conclusion names the prediction %s", name)
		}
	}
}
