package draw

import (
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
)

func TestScales(t *testing.T) {
	for most, want := range map[float64]string{3650: "[0 1000 2000 3000 4000]", 17: "[0 5 10 15 20]", 1: "[0 0.5 1]", 0: "[0 0.5 1]"} {
		if got := fmt.Sprint(UpTo(most, 4, 0, 100).Marks); got != want {
			t.Errorf("up to %v: %s, want %s", most, got, want)
		}
	}
	for _, ends := range [][2]float64{{5, 5}, {9e6, 4e8}, {4.2, 5.1}, {1, 1000}, {2.1, 50}} {
		s := ByFactors(ends[0], ends[1], 0, 100)
		if s.From > ends[0] || s.To < ends[1] || len(s.Marks) < 2 || len(s.Marks) > 9 {
			t.Errorf("%v: from %v to %v, marks %v", ends, s.From, s.To, s.Marks)
		}
	}
}

// TestFile: a picture is well-formed, whatever its texts are, and every class that it names
// has looks.
func TestFile(t *testing.T) {
	const hostile = `</svg>"<&'`
	var c Canvas
	c.Begin(Protocol(9), hostile, "protocol", hostile)
	c.Line("line "+LineStyle(2), 0.04, 10, 20.06, -0.01)
	c.Path("point", Marker(0, 10, 10, 1))
	c.Text("title", 1, 2, End, hostile)
	c.End()
	text := c.File(Width, 40, hostile)
	for d := xml.NewDecoder(strings.NewReader(text)); ; {
		if _, err := d.Token(); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			t.Fatalf("%v in %s", err, text)
		}
	}
	for _, want := range []string{`d="M0 10L20.1 0"`, `.c1 {`, `.picture .d2 {`, `<g class="c1" data-protocol="&lt;/svg&gt;&#34;&lt;&amp;&#39;">`} {
		if !strings.Contains(text, want) {
			t.Errorf("%s is missing in %s", want, text)
		}
	}
}

// TestBoxesTouch: boxes that follow each other leave no gap and do not overlap.
func TestBoxesTouch(t *testing.T) {
	var p Path
	p.Box(0, 0, 10.04, 5)
	p.Box(10.04, 0, 10.04, 5)
	var b strings.Builder
	if p.write(&b); b.String() != "M0 0h10v5h-10zM10 0h10.1v5h-10.1z" {
		t.Error(b.String())
	}
}

// TestGreyPrint: without colours, all markers, line styles and outcomes of work differ.
func TestGreyPrint(t *testing.T) {
	markers, dashes := map[string]bool{}, map[string]bool{}
	for i := range Shapes {
		marker := Marker(i, 0, 0, 1)
		markers[marker.Data()], dashes[styleOf(LineStyle(i)).dash] = true, true
	}
	if len(markers) != Shapes || len(dashes) != Shapes {
		t.Errorf("%d markers and %d line styles, want %d of each", len(markers), len(dashes), Shapes)
	}
	light := map[string]float64{}
	for _, c := range colours {
		r, g, b := 0, 0, 0
		if _, err := fmt.Sscanf(c.light, "#%02x%02x%02x", &r, &g, &b); err != nil {
			t.Fatal(err)
		}
		light[c.name] = 0.3*float64(r) + 0.59*float64(g) + 0.11*float64(b)
	}
	if light[Lost]+20 > light[Wait] || light[Wait]+20 > light[Work] {
		t.Errorf("grey values: lost %.0f, wait %.0f, work %.0f; want 20 between them", light[Lost], light[Wait], light[Work])
	}
}

func TestShortened(t *testing.T) {
	room, long := TextWidth("12345"), strings.Repeat("x", 10000)
	for text, want := range map[string]string{"abcde": "abcde", "abcdef": "abcd…", "a日本語": "a日…", "abce\u0301fg": "abce\u0301…", long: "xxxx…"} {
		if got := Shortened(text, room); got != want {
			t.Errorf("%.10q: got %q, want %q", text, got, want)
		}
	}
	if got := Shortened("abc", 0); got != "…" {
		t.Errorf("without room: got %q", got)
	}
	// Each prefix that is measured is allocated.
	if n := testing.AllocsPerRun(1, func() { Shortened(long, room) }); n > 200 {
		t.Errorf("a text of %d characters needs %v allocations", len(long), n)
	}
}
