// Package scripttest tests package sql with multi-session scripts. As external tests of sql, these
// would make go test compile every package between sql and sessions a second time.
package scripttest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"interleave/course/sessions"
	"interleave/txnproto"
	_ "interleave/txnproto/protocols"
	"interleave/workloads/sql"
)

// TestSchedules runs testdata/schedules/PROTOCOL/NAME.sql. Before rewriting the expected results,
// compare the files with a real server: scripts/against SYSTEM -replay FILE...
func TestSchedules(t *testing.T) { runSchedules(t, "testdata/schedules") }

// runSchedules runs the files that dir/results names. A case's input is appended to its file,
// and its further arguments are the protocol's parameters.
func runSchedules(t *testing.T, dir string) {
	datadriven.RunTest(t, dir+"/results", func(t *testing.T, d *datadriven.TestData) string {
		file := filepath.Join(dir, d.Cmd, d.CmdArgs[0].Key+".sql")
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		s, err := sessions.Parse(file, string(text)+d.Input)
		if err != nil {
			t.Fatal(err)
		}
		p := txnproto.MustProtocol(d.Cmd)
		given := map[string]string{}
		for _, arg := range d.CmdArgs[1:] {
			given[arg.Key] = arg.Vals[0]
		}
		params, err := txnproto.NewParams(p.Name, p.Params, given)
		if err != nil {
			t.Fatal(err)
		}
		r, err := s.Run(p, params, sql.DialectOf(p.Name), s.Orders[0])
		if err != nil {
			t.Fatal(err)
		}
		if !r.Kept || r.Violation != "" || len(r.Lost) > 0 {
			t.Errorf("%s:\n%s", file, r.Text(s))
		}
		var b strings.Builder
		for _, e := range r.Events {
			result := e.Tag + e.Code
			if e.Waits {
				result = "waits"
			} else if len(e.Rows) > 0 {
				result = fmt.Sprint(e.Rows)
			}
			fmt.Fprintf(&b, "%s: %s => %s\n", e.Session, e.Text, result)
		}
		return b.String() + fmt.Sprintln(r.Final)
	})
}
