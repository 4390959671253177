package spec

import (
	"errors"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"interleave/workloads/pgbench"
)

// A spec embeds the SQL files that it names, and produces the same runs without them.
func TestSQLFilesAreEmbedded(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{"a.sql": "select v\nfrom t;\n", "t.sql": "create table t (v int);"} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	expand := func(s *Spec) Run {
		t.Helper()
		runs, err := s.Expand()
		if err != nil {
			t.Fatal(err)
		}
		return runs[0]
	}
	s := New()
	for _, set := range [][2]string{{"sql", "a.sql@2"}, {"schema", "t.sql"}} {
		if err := s.Add(set[0], set[1]); err != nil {
			t.Fatal(err)
		}
	}
	r := expand(s)
	if c := r.Command(); !strings.Contains(c, "--sql a.sql@2 --schema t.sql") || strings.Contains(c, "select") {
		t.Errorf("the command is %s", c)
	}
	t.Chdir(t.TempDir())
	again := New()
	if err := again.Load("s.yaml", []byte(s.YAML())); err != nil {
		t.Fatal(err)
	}
	if got, want := expand(again).WorkloadParam["sql-files"], r.WorkloadParam["sql-files"]; got != want || !strings.Contains(got, "select v\nfrom t;") {
		t.Errorf("the texts are %q, want %q", got, want)
	}
	if err := s.Add("workload", "ycsb"); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Expand(); err == nil || !strings.Contains(err.Error(), "workload ycsb has no such setting") {
		t.Errorf("scripts with another workload: %v", err)
	}
}

func TestSQLTextSurvivesPrintedSpec(t *testing.T) {
	script := "select 1;\n/*\n==== Banner ====\n\x1b é */\nselect 2;\n"
	schema := "create table t (v int); -- " + strings.Repeat("x", 300_000) + "\r\n"
	s := New()
	s.Files = fstest.MapFS{"c++/a, b.sql": {Data: []byte("\ufeff" + script)}, "t@1+2.sql": {Data: []byte(schema)}}
	if err := errors.Join(s.Add("sql", "c++/a, b.sql@2"), s.Add("schema", "t@1+2.sql"), s.Add("protocol", "2pl")); err != nil {
		t.Fatal(err)
	}
	r := loaded(t, s.YAML())
	if texts := pgbench.Unpack(r.WorkloadParam["sql-files"]); texts["c++/a, b.sql"] != script || texts["t@1+2.sql"] != schema {
		t.Errorf("the texts are %.80q", texts)
	}
}
