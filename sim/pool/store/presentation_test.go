package store

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/reports/render/export"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestRowsOfAProtocolThatIsNotLoaded(t *testing.T) {
	var named, stored []*result.Result
	for i, name := range []string{"Base", "+Ours"} {
		r := fake.Point("mine", fmt.Sprintf(`"ops":%d`, i+1), 1, 100, 1)
		stored, named = append(stored, r), append(named, new(*r))
		named[i].Row = &result.Row{Name: name, Position: i + 1}
	}
	slices.Reverse(stored)
	var data, log strings.Builder
	if err := export.WriteCSV(&data, named); err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	write(SpecFile, "relative-to: Base\nrows: [Base = mine ops=1, +Ours = mine ops=2 colour=red]\n")
	if got, _ := Present(dir, stored, &log); got[0].Row != nil || !strings.Contains(log.String(), "--protocol-file") {
		t.Errorf("an unfinished directory has the row %v and the note %q", got[0].Row, log.String())
	}
	write(DataFile, data.String())
	got, s := Present(dir, stored, &log)
	text := fmt.Sprint(got[0].Row, got[1].Row, " ", got[1].Setting("ops"), " ", s.Get("relative-to"))
	if want := "&{Base 1 mine ops=1 } &{+Ours 2 mine ops=2 red} 2 Base"; text != want {
		t.Errorf("got %s, want %s", text, want)
	}
}
