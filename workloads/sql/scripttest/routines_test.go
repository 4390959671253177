package scripttest

import (
	"os"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"interleave/course/sessions"
	"interleave/txnproto"
	"interleave/workloads/sql"
)

// TestRefusalLists runs each case's script under a protocol, after the file that it may name. The
// dumps are the output of pg_dump 15, mariadb-dump 10.11 and sqlite3 3.40, without comments.
func TestRefusalLists(t *testing.T) {
	datadriven.RunTest(t, "testdata/routines/results", func(t *testing.T, d *datadriven.TestData) string {
		var setup []byte
		for _, arg := range d.CmdArgs {
			var err error
			if setup, err = os.ReadFile("testdata/routines/" + arg.Key + ".sql"); err != nil {
				t.Fatal(err)
			}
		}
		s, err := sessions.Parse("f", string(setup)+d.Input)
		if err != nil {
			return err.Error()
		}
		p := txnproto.MustProtocol(d.Cmd)
		params, _ := txnproto.NewParams(p.Name, p.Params, nil)
		r, err := s.Run(p, params, sql.DialectOf(p.Name), s.Orders[0])
		if err != nil {
			return err.Error()
		}
		var tags []string
		for _, e := range r.Events {
			tags = append(tags, e.Tag+e.Code)
		}
		return strings.Join(tags, ", ")
	})
}
