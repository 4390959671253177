package scripttest

import (
	"fmt"
	"strings"
	"testing"

	"interleave/course/sessions"
	"interleave/txnproto"
	"interleave/workloads/sql"
)

// The conflicts are those of PostgreSQL 15, as table 13.2 of its manual lists them.
func TestTableLockConflicts(t *testing.T) {
	modes := []struct{ name, conflicts string }{
		{"access share", ".......#"},
		{"row share", "......##"},
		{"row exclusive", "....####"},
		{"share update exclusive", "...#####"},
		{"share", "..##.###"},
		{"share row exclusive", "..######"},
		{"exclusive", ".#######"},
		{"access exclusive", "########"},
	}
	p := txnproto.MustProtocol("postgres")
	params, err := txnproto.NewParams(p.Name, p.Params, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, held := range modes {
		text := fmt.Sprintf("create table t (id int);\nA: begin; lock t in %s mode;\n", held.name)
		for _, wanted := range modes {
			text += fmt.Sprintf("B: begin; lock t in %s mode nowait; rollback;\n", wanted.name)
		}
		s, err := sessions.Parse("f", text)
		if err != nil {
			t.Fatal(err)
		}
		r, err := s.Run(p, params, sql.Postgres, s.Orders[0])
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, e := range r.Events {
			if strings.HasSuffix(e.Text, "nowait") {
				got += map[string]string{"": ".", "55P03": "#"}[e.Code]
			}
		}
		if got != held.conflicts {
			t.Errorf("%s: got %s, want %s", held.name, got, held.conflicts)
		}
	}
}
