package conflict

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// panelForms returns the forms that the Schedule view explains beside a schedule.
func panelForms(t *testing.T) (forms []string) {
	t.Helper()
	source, err := os.ReadFile("../../cmd/internal/site/static/schedule/notation.js")
	if err != nil {
		t.Fatal(err)
	}
	_, list, _ := strings.Cut(string(source), "export const basicNotation")
	list, _, _ = strings.Cut(list, "\n]")
	for _, row := range regexp.MustCompile(`\['(.*?)',`).FindAllStringSubmatch(list, -1) {
		forms = append(forms, strings.Fields(row[1])...)
	}
	return forms
}

func TestNotationPanelExplainsEveryForm(t *testing.T) {
	var ops []Op
	for access := range formats { // order: the forms are sorted
		ops = append(ops, Op{Access: access, Key: 1})
	}
	c := &Candidate{Txns: []Txn{{Ops: ops}, {Aborted: true}}}
	var written []string
	for _, a := range arrangements {
		d := draft{Candidate: c, arrangement: a, keys: c.keys()}
		written = append(written, strings.Fields(strings.ReplaceAll(d.String(), "2", "1"))...) // The panel has only T1.
	}
	slices.Sort(written)
	written = slices.Compact(written)
	if len(written) < len(formats)+3 {
		t.Errorf("the drafts have %v, want every access, a begin, a commit and an abort", written)
	}
	explained := panelForms(t)
	for _, form := range written {
		if !slices.Contains(explained, form) {
			t.Errorf("the Notation panel omits %s", form)
		}
	}
}
