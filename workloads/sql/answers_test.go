package sql

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestAnswers holds statements to the answers that PostgreSQL gave. testdata/NAME.out is what
// this has printed, for an empty database x of PostgreSQL 15:
//
//	psql -X -A -P footer=off -v VERBOSITY=sqlstate x < NAME.sql > NAME.out 2>&1
func TestAnswers(t *testing.T) {
	files, err := filepath.Glob("testdata/*.sql")
	if err != nil || len(files) == 0 {
		t.Fatal("no files", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			want, err := os.ReadFile(strings.TrimSuffix(file, ".sql") + ".out")
			if err != nil {
				t.Fatal(err)
			}
			d := &Database{}
			s := d.NewSession(nil)
			var got strings.Builder
			for _, part := range Split(Source{Text: string(text), Line: 1}) {
				got.WriteString(ask(d, &s, part))
			}
			if diff := cmp.Diff(strings.Split(string(want), "\n"), strings.Split(got.String(), "\n")); diff != "" {
				t.Errorf("PostgreSQL's answers (-) and ours (+):\n%s", diff)
			}
		})
	}
}

// ask runs one statement on the rows of the start, and writes its answer as psql does.
func ask(d *Database, s *Session, text Source) string {
	st, a := s.Ask(&d.engine().Rows, text, nil)
	if a.Ends != GoesOn {
		d.engine().Rows.End(a.Ends == Commit)
	}
	if a.Err != nil {
		return "ERROR:  " + string(a.Err.Code) + "\n"
	}
	var b strings.Builder
	if st.Columns != nil {
		b.WriteString(strings.Join(st.Columns, "|") + "\n")
		for _, row := range a.Rows {
			for i, v := range row {
				if i > 0 {
					b.WriteByte('|')
				}
				b.WriteString(v.String())
			}
			b.WriteByte('\n')
		}
	}
	if st.Query == nil {
		b.WriteString(a.Tag + "\n")
	}
	return b.String()
}
