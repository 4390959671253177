package scripttest

import (
	"strings"
	"testing"

	"interleave/course/sessions"
	"interleave/txnproto"
	"interleave/workloads/sql"
)

// The servers accept these statements, by rules that are not modelled.
func TestRefusedConversionsAndArrays(t *testing.T) {
	schemas := map[string]string{
		"postgres": "create table t (id int primary key);",
		"innodb": `create table t (id int primary key, e enum('2', '1'), d date, b varbinary(4), c varchar(40));
			insert into t values (1, '1', '2024-01-02', '1', '1.00000000000000000001');`,
	}
	for _, c := range []struct{ protocol, query, want string }{
		{"innodb", "select * from t where e = 1", "type enum with a number"},
		{"innodb", "select * from t where e in (1, 2)", "type enum with a number"},
		{"innodb", "select * from t where e in (select id from t)", "type enum with a number"},
		{"innodb", "select * from t where d > 20240101", "type date with a number"},
		{"innodb", "select * from t where b = 1", "with a number"},
		{"innodb", "select greatest(c, 1) from t", "GREATEST with values of different types"},
		{"innodb", "select * from t where c = 1", "over 15 digits"},
		{"postgres", "select unnest(array[1]), unnest(array[2])", "unnest anywhere but in FROM"},
		{"postgres", "update t set id = u.n from (select unnest(array[1]) n) u", "unnest anywhere but in FROM"},
		{"postgres", "select generate_series(1, 2)", "generate_series anywhere but in FROM"},
		{"postgres", "select * from unnest()", "unnest with 0 arguments"},
		{"postgres", "select * from generate_series(1)", "generate_series with 1 arguments"},
		{"postgres", "select * from t, unnest(array[1], array[t.id]) u", "unnest of another table's columns"},
		{"postgres", "select * from unnest(array[1], array[2]) with ordinality", "WITH ORDINALITY"},
		{"postgres", "select * from unnest(array[]::int[], array[]::int[])", "only empty arrays"},
		{"postgres", "select * from unnest(array[1], null::int[])", "unnest of a value other than"},
	} {
		s, err := sessions.Parse("f.sql", schemas[c.protocol]+"\nA: "+c.query+";")
		if err == nil {
			p := txnproto.MustProtocol(c.protocol)
			params, _ := txnproto.NewParams(p.Name, p.Params, nil)
			_, err = s.Run(p, params, sql.DialectOf(p.Name), s.Orders[0])
		}
		if err == nil || !strings.Contains(err.Error(), c.want) || !strings.Contains(err.Error(), "is not supported") {
			t.Errorf("%s: error %v, want a refusal with %q", c.query, err, c.want)
		}
	}
}
