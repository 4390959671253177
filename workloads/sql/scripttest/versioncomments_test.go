package scripttest

import (
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/workloads/sql"
)

// A workload prepares its statements before the server is known.
func TestCommentPreparedEarly(t *testing.T) {
	for server, ignores := range map[string]bool{"mariadb": true, "mysql8": false} {
		var d sql.Database
		d.SetDialect(sql.InnoDB)
		st, failure := d.Prepare(sql.Source{Text: "/*!80000 set autocommit = 1 */"})
		p := txnproto.MustProtocol("innodb")
		params, err := txnproto.NewParams(p.Name, p.Params, map[string]string{"server": server})
		if failure != nil || err != nil {
			t.Fatal(failure, err)
		}
		d.SetProtocol(p, params)
		s := d.NewSession(nil)
		s.Dialect = sql.InnoDB
		got := s.Run(nil, st, nil).Err
		if (got != nil) != ignores || ignores && !strings.Contains(got.Text, "/*!80000 … */, which MariaDB 10.11 ignores") {
			t.Errorf("%s: error %v, want a refusal: %v", server, got, ignores)
		}
	}
}
