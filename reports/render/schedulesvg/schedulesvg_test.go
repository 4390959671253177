package schedulesvg

import (
	"encoding/xml"
	"errors"
	"io"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/txnproto/schedule"
)

// TestPictures reads the pictures of random schedules back: they are well-formed, all
// they draw lies within the frame, and nodes, arrows and boxes are as many as they
// should be.
func TestPictures(t *testing.T) {
	r := rand.New(rand.NewPCG(15, 16))
	for range suite.Choose(t, 100, 300) {
		s := randomSchedule(t, r)
		c := schedule.Classify(s, schedule.Options{MaxOrders: 1})
		graph, lanes := Precedence(c), Timeline(s)
		g := elements(t, graph)
		// An arrow is a shaft and a head; a label's backing is a box besides the frame's.
		if g["circle"] != len(c.Graph.Txns) || g["path"] != 2*len(c.Graph.Edges) || g["rect"] != 1+len(c.Graph.Edges) {
			t.Fatalf("%v: %d nodes and %d edges drawn as %v", s, len(c.Graph.Txns), len(c.Graph.Edges), g)
		}
		line := elements(t, lanes)
		if line["rect"] < 1+2*len(s.Ops) || line["text"] < 2*len(s.Ops) {
			t.Fatalf("%v: %d operations drawn as %v", s, len(s.Ops), line)
		}
		if again := schedule.Classify(s, schedule.Options{}); lanes != Timeline(s) || graph != Precedence(again) {
			t.Fatalf("%v: two pictures of it differ", s)
		}
	}
}

// elements counts the elements of a picture, and fails when it is not well-formed or
// an element lies outside.
func elements(t *testing.T, svg string) map[string]int {
	t.Helper()
	count := map[string]int{}
	var width, height float64
	d := xml.NewDecoder(strings.NewReader(svg))
	for {
		tok, err := d.Token()
		if errors.Is(err, io.EOF) {
			return count
		}
		if err != nil {
			t.Fatalf("%v in\n%s", err, svg)
		}
		e, ok := tok.(xml.StartElement)
		if !ok {
			continue
		}
		shape := e.Name.Local
		at := map[string]float64{}
		for _, a := range e.Attr {
			if v, err := strconv.ParseFloat(a.Value, 64); err == nil {
				at[a.Name.Local] = v
			}
			if a.Name.Local == "d" {
				shape, at = shapeOf(a.Value)
			}
		}
		count[shape]++
		if e.Name.Local == "svg" {
			width, height = at["width"], at["height"]
		}
		x, y := at["x"], at["y"]
		if !(x >= 0 && y >= 0 && x+at["width"] <= width+0.1 && y+at["height"] <= height+0.1) {
			t.Fatalf("%v lies outside of\n%s", e, svg)
		}
	}
}

// shapeOf returns whether path data is a rect, a circle or another path, and its bounding box.
func shapeOf(d string) (shape string, box map[string]float64) {
	var n []float64
	for s := range strings.FieldsFuncSeq(d, func(r rune) bool { return r == ' ' || r >= 'A' }) {
		v, _ := strconv.ParseFloat(s, 64)
		n = append(n, v)
	}
	a := area{n[0], n[1], n[0], n[1]}
	switch {
	case strings.Contains(d, "h"):
		shape, a.x2, a.y2 = "rect", n[0]+n[2], n[1]+n[3]
	case strings.Contains(d, "a"):
		shape, a = "circle", around(point{n[0] + n[2], n[1]}, 2*n[2], 2*n[2])
	default:
		shape = "path"
		for i := 2; i < len(n); i += 2 {
			a = a.union(area{n[i], n[i+1], n[i], n[i+1]})
		}
	}
	return shape, map[string]float64{"x": a.x1, "y": a.y1, "width": a.x2 - a.x1, "height": a.y2 - a.y1}
}

// TestTurn compares the power series with package math.
func TestTurn(t *testing.T) {
	for i := range 1001 {
		x := float64(i)/500 - 1
		sin, cos := turn(x)
		if math.Abs(sin-math.Sin(2*math.Pi*x)) > 1e-8 || math.Abs(cos-math.Cos(2*math.Pi*x)) > 1e-8 {
			t.Fatalf("turn(%v) = %v, %v; want %v, %v", x, sin, cos, math.Sin(2*math.Pi*x), math.Cos(2*math.Pi*x))
		}
	}
}

// TestRunTimeline: the picture of an executed schedule is well-formed, lies in its
// frame, and has a box and a shade for each step and each wait.
func TestRunTimeline(t *testing.T) {
	r := rand.New(rand.NewPCG(17, 18))
	for range 200 {
		var marks []Mark
		waits := 0
		for i := range 1 + r.IntN(40) {
			m := Mark{Txn: schedule.Txn(r.IntN(5)), Text: "w(x=x+1)", Style: schedule.Write, Label: strconv.Itoa(i)}
			if r.IntN(4) == 0 {
				m.Waiting, m.Caption = true, "waits for T3 over x"
				waits++
			}
			marks = append(marks, m)
		}
		svg := Execution("Run under 2pl", schedule.Txn.String, marks)
		if got := elements(t, svg); got["rect"] < 1+2*len(marks)+waits || got["text"] < 2*len(marks) {
			t.Fatalf("%d steps with %d waits drawn as %v", len(marks), waits, got)
		}
	}
}

// TestWaitsFor: the cycle of a deadlock is found and drawn in red, and a graph without
// one has none.
func TestWaitsFor(t *testing.T) {
	const red = "#b3261e"
	w := schedule.NewWaitsFor([]schedule.WaitEdge{{From: 1, To: 2, Over: "x"}, {From: 2, To: 3, Over: "y"}, {From: 3, To: 1, Over: "z"}, {From: 4, To: 1, Over: "z"}, {From: 1, To: 2, Over: "q"}})
	if got := schedule.JoinTxns(w.Cycle, " "); got != "T1 T2 T3 T1" {
		t.Errorf("cycle %s", got)
	}
	svg, dot := WaitsFor(&w), w.DOT()
	if got := elements(t, svg); got["circle"] != 4 || got["path"] != 8 || strings.Count(svg, red) != 3*3+1 {
		t.Errorf("drawn as %v with %d red parts", got, strings.Count(svg, red))
	}
	if !strings.Contains(dot, `T1 -> T2 [label="x\nq", color=`) || !strings.Contains(dot, `T4 -> T1 [label="z"];`) {
		t.Errorf("%s", dot)
	}
	none := schedule.NewWaitsFor([]schedule.WaitEdge{{From: 1, To: 2, Over: "x"}, {From: 2, To: 3, Over: "y"}})
	if len(none.Cycle) != 0 || strings.Contains(WaitsFor(&none), red) {
		t.Errorf("cycle %v", none.Cycle)
	}
	empty := schedule.WaitsFor{}
	elements(t, WaitsFor(&empty))
}

// randomSchedule interleaves up to seven transactions, which have every kind of operation.
func randomSchedule(t *testing.T, r *rand.Rand) *schedule.Schedule {
	t.Helper()
	accesses := []string{"r#(x)", "r#(y)", "r#(k10)", "w#(x)", "w#(z=12345)", "w#(k9)", "u#(y)", "r#[k9..k10]", "i#(k9)", "d#(k10)", "s#(p) rb#(p)"}
	var programs [][]string
	for txn := range 1 + r.IntN(7) {
		program := []string{"b#"}[:r.IntN(2)]
		for range 1 + r.IntN(8) {
			program = append(program, accesses[r.IntN(len(accesses))])
		}
		program = append(program, []string{"c#", "a#", ""}[r.IntN(3)])
		programs = append(programs, strings.Fields(strings.ReplaceAll(strings.Join(program, " "), "#", strconv.Itoa(txn+1))))
	}
	var ops []string
	for len(programs) > 0 {
		i := r.IntN(len(programs))
		ops = append(ops, programs[i][0])
		programs[i] = programs[i][1:]
		programs = slices.DeleteFunc(programs, func(p []string) bool { return len(p) == 0 })
	}
	s, err := schedule.Parse(strings.Join(ops, " "))
	if err != nil {
		t.Fatalf("%s: %v", ops, err)
	}
	return s
}
