package history

import (
	"fmt"
	"go/doc/comment"
	"go/parser"
	"go/token"
	"strings"
	"testing"
)

// TestDocumentedHistories checks each history of the package comment against the result on its last line.
// It also checks that the package comment has a history for every phenomenon.
func TestDocumentedHistories(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "doc.go", nil, parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	var documented [numKinds]bool
	for _, block := range new(comment.Parser).Parse(file.Doc.Text()).Content {
		code, ok := block.(*comment.Code)
		if !ok {
			continue
		}
		text, want, ok := strings.Cut(strings.TrimSpace(code.Text), "\n=> ")
		if !ok {
			continue
		}
		h, err := parseHistory(text)
		if err != nil {
			t.Fatalf("%s\n%v", text, err)
		}
		res := checkWhole(h.options(StrictSerializable), func(s Sink) {
			for i := range h.txns {
				h.txns[i].feed(s)
			}
		})
		if len(res.Anomalies) != 1 {
			t.Fatalf("%s\nwant one anomaly, got\n%v", text, res)
		}
		a := &res.Anomalies[0]
		if got := fmt.Sprintf("%v: %s; satisfies %v", a.Kind, docNotation(a), res.Found); got != want {
			t.Errorf("%s\ngot  %s\nwant %s", text, got, want)
		}
		documented[a.Kind] = true
	}
	for k := range numKinds {
		if !documented[k] {
			t.Errorf("the package comment has no history for %v", k)
		}
	}
}

// docNotation returns the cycle of an anomaly, in the notation of the package comment. If the anomaly is
// not a cycle, it returns the list of its transactions.
func docNotation(a *Anomaly) string {
	text := a.Txns[0].String()
	for _, e := range a.Cycle {
		text += fmt.Sprintf(" -%v-> %v", e.Kind, e.To)
	}
	if len(a.Cycle) == 0 {
		for _, txn := range a.Txns[1:] {
			text += ", " + txn.String()
		}
	}
	return text
}
