package safecsv

import (
	"encoding/csv"
	"errors"
	"io"
	"strings"
	"testing"
)

func TestOnlyFormulasAreEscaped(t *testing.T) {
	for prefix, cells := range map[string][]string{
		"'": {"=1+1", "@SUM(1+1)", "+A1", "-1+2", "-- comment\nselect 1", " =1", "\t=1", "\n@x", "＝1", "-1\n=2"},
		"":  {"", "2pl", "a=b", "-1", "-0.25", "-1.5e-07", "+3", "короткие", `a,"b"`},
	} {
		for _, cell := range cells {
			var text strings.Builder
			w := NewWriter(&text)
			w.Write([]string{"x", cell})
			if err := w.Flush(); err != nil {
				t.Fatal(err)
			}
			if row, err := csv.NewReader(strings.NewReader(text.String())).Read(); err != nil || row[1] != prefix+cell {
				t.Errorf("%q: got %q, %v", cell, row, err)
			}
		}
	}
}

func TestFlushReportsEarlierErrors(t *testing.T) {
	r, closed := io.Pipe()
	r.Close()
	w := NewWriter(closed)
	w.Write([]string{strings.Repeat("x", 1<<16)})
	if err := w.Flush(); !errors.Is(err, io.ErrClosedPipe) {
		t.Errorf("got %v", err)
	}
}
