package figures

import (
	"slices"
	"testing"

	"interleave/reports/result"
)

func TestClassNamesInAnyScript(t *testing.T) {
	all := results(t)
	if missing := MissingGlyphs(all); missing != "" {
		t.Errorf("the figures' own text lacks %q", missing)
	}
	for _, r := range all {
		r.Classes = nil
		for _, name := range []string{"Жλé□", "жλé", "長長🙂"} {
			r.Classes = append(r.Classes, result.Class{Name: name, Latency: r.Latency})
		}
	}
	if missing := MissingGlyphs(all); missing != "長🙂" {
		t.Errorf("missing glyphs: %q", missing)
	}
	files, err := Files(all, "latency")
	var names []string
	for _, f := range files {
		names = append(names, f.Name)
	}
	slices.Sort(names)
	if err != nil || len(slices.Compact(names)) != 10 {
		t.Errorf("want three files for each class and the captions, got %q, %v", names, err)
	}
}
