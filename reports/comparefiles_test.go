package reports

import (
	"bytes"
	"maps"
	"slices"
	"strings"
	"testing"

	"interleave/internal/sql/sqlpack"
)

func TestCompareNamesChangedFiles(t *testing.T) {
	run := func(texts map[string]string) *Result {
		return figured("d", 1000, 10, sqlpack.Setting, sqlpack.Pack(slices.Sorted(maps.Keys(texts)), texts))
	}
	stored := func(r *Result) *Result {
		var text bytes.Buffer
		if err := WriteJSON(&text, []*Result{r}, ""); err != nil {
			t.Fatal(err)
		}
		results, err := ReadJSON(&text)
		if err != nil {
			t.Fatal(err)
		}
		return results[0]
	}
	old := run(map[string]string{"a.sql": "select 1;\nselect 2;", "b.sql": "select 3;", "same.sql": "select 4;"})
	new := run(map[string]string{"a.sql": "select 1;\n/*\n==== banner\n*/", "c\x1b.sql": "select 3;", "same.sql": "select 4;"})
	const want = `settings that differ: file a.sql changed · file b.sql removed · file c\x1b.sql added` + "\n"
	for _, c := range []struct {
		old, new []*Result
		want     string
	}{
		{[]*Result{old}, []*Result{new}, want},
		{[]*Result{stored(old)}, []*Result{stored(new)}, want},
		{[]*Result{stored(old), stored(new)}, []*Result{stored(old)}, "MISSING  2pl, sql-files sha256:"},
	} {
		changes, err := Compare(c.old, c.new, 0.05)
		if err != nil {
			t.Fatal(err)
		}
		junit, err := changes.JUnit(true)
		text := changes.Text(120) + changes.Text(Width) + changes.Markdown() + junit
		if err != nil || !strings.Contains(text, c.want) || strings.Contains(text, "select") {
			t.Errorf("%v: want %q and no SQL:\n%s", err, c.want, text)
		}
	}
}
