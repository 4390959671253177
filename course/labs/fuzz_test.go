package labs

import (
	"strings"
	"testing"
	"testing/fstest"
)

func FuzzLab(f *testing.F) {
	f.Add("question: q\ncolumns: [{name: c, protocol: 2pl, param: &p {victim: oldest}}]\ncases:\n  - {name: a, schedule: r1(x), param: *p, measured: [x]}")
	f.Add("question: >\n  q\nbrief: true\nrun: &r\n  keys: !!str 5\ncases:\n  - name: a\n    run: {<<: *r}")
	f.Add("question: q\ncases: [{name: a, schedule: r1(x)}]\npredict: {question: q, answers: [&a {text: t, verdict: v, when: {a: [waits > a]}}, *a]}")
	f.Add("cases: !x 1")
	f.Fuzz(func(t *testing.T, text string) {
		l := &Lab{files: fstest.MapFS{fileName: {Data: []byte(text)}}}
		if err := l.read(); err != nil {
			if !strings.HasPrefix(err.Error(), fileName) {
				t.Fatalf("the error does not name the file: %v", err)
			}
		} else if l.check() == nil && len(l.Columns) == 0 {
			t.Fatal("a valid lab has no column")
		}
	})
}
