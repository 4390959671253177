// Package pgbench is a workload of SQL scripts as pgbench takes them, PostgreSQL's tool for
// benchmarks: statements with variables, \set, \if, \gset and \sleep. The statements are run by
// package sql.
//
//	script ── parseScript ──> commands ── run ──> one transaction ── after ──> the next, or the end
//
// Programs select it by setting "workload" to "sql" in [interleave/sim/spec].
//
// A request is one execution of a script, and can be several transactions. Variables and session
// settings pass from each request to the client's next one. Unlike pgbench, a retry repeats only the
// aborted transaction, and a client continues after a failed script.
//
// # Fixes
//
// docs/reference/sql.md describes the fixes that --fixes compares, and which one is recommended. These are the
// finer rules:
//
//   - The serial runs that test a rewrite see only the start time.
//   - SKIP LOCKED applies to a query with LIMIT whose row is then deleted, or updated so that it no longer matches.
//   - No lock is added to a query that has a UNION.
//   - The simplest fix is ORDER BY alone. Then come an atomic update, row locks (the weaker first) and isolation
//     levels.
//   - The rewrites that lock in key order use FOR NO KEY UPDATE where FOR UPDATE would needlessly block PostgreSQL's
//     foreign-key checks.
//   - A lock on the input of an aggregate omits conditions on columns that a script assigns, if it can, so that it
//     covers the rows that may come to match.
//   - Under postgres, all fixes run with adverse plans, so one that relies on a plan shows its deadlocks or aborts.
//
// The example of a conflict uses inputs and branches that the scripts produce. Its final state omits unchanged
// tables, and may omit unchanged rows.
package pgbench

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
	"interleave/workloads"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqlpack"
)

// Names of the workload and its parameters.
const (
	Name        = "sql"
	ScriptsName = "sql"
	SchemaName  = "schema"
	FilesName   = sqlpack.Setting
	StartName   = "start-time"
	own         = "pgbench" // the schema of pgbench's own tables
	none        = "none"
)

func init() {
	workloads.Register(workloads.Info{
		Name: Name,
		Help: "pgbench scripts: your own SQL, or the built-in tpcb-like, simple-update and select-only",
		Params: []txnproto.Param{
			{Name: ScriptsName, Kind: txnproto.ParamString, Default: "tpcb-like", Help: "scripts with optional weights, such as transfer.sql@3+report.sql@1"},
			{Name: SchemaName, Kind: txnproto.ParamString, Default: own, Help: "SQL file that creates and loads the tables; pgbench = the tables of pgbench -i"},
			{
				Name: "scale", Kind: txnproto.ParamInt, Default: "1", Min: 1, Max: 1_000_000,
				Help:  "scale factor (:scale); the pgbench schema has this many branches of 100,000 accounts",
				Needs: []*txnproto.ParamNeed{needsScale},
			},
			{Name: "holds", Kind: txnproto.ParamString, Default: none, Help: "invariant: a query that must return true after the run, such as 'select sum(balance) = 3000 from accounts'"},
			{Name: StartName, Kind: txnproto.ParamString, Default: sql.DefaultStart, Help: "date and time at which now() starts, in UTC"},
			{Name: FilesName, Kind: txnproto.ParamString, Default: none, Help: "contents of the script and schema files; set automatically"},
			{Name: "value-bytes", Kind: txnproto.ParamInt, Default: "100", Min: 1, Max: 1 << 20, Alternatives: []string{"100", "1000"}, Help: "row size in messages and on disk, in bytes"},
		},
	}, create)
}

// needsScale holds unless the schema and all scripts are the user's, and none of them has the variable.
var needsScale = &txnproto.ParamNeed{Want: "a script or a schema that uses :scale", Met: func(c *txnproto.ParamContext) bool {
	texts := Unpack(c.Value(FilesName))
	scripts, err := FindFiles(c.Value(ScriptsName), func(name string) bool { return texts[name] != "" })
	mayUse := func(f File) bool {
		return texts[f.Name] == "" || strings.Contains(strings.ToLower(texts[f.Name]), "scale")
	}
	return err != nil || mayUse(File{Name: c.Value(SchemaName)}) || slices.ContainsFunc(scripts, mayUse)
}}

func create(p txnproto.Params, _ int) (txnproto.Workload, error) {
	texts := Unpack(p.String(FilesName))
	o := Options{Scale: p.Int("scale"), Bytes: p.Int("value-bytes"), Schema: File{Name: own, Text: Tables}}
	if holds := p.String("holds"); holds != none {
		o.Holds = holds
	}
	text := func(name string) (string, error) {
		if t, ok := texts[name]; ok {
			return t, nil
		}
		return "", fmt.Errorf("%s: not found in sql-files: want a file or a built-in script (tpcb-like, simple-update, select-only)", name)
	}
	var err error
	if o.Start, err = sql.ParseStart(p.String(StartName)); err != nil {
		return nil, err
	}
	if name := p.String(SchemaName); name != own {
		o.Schema.Name = name
		if o.Schema.Text, err = text(name); err != nil {
			return nil, err
		}
	}
	packed := func(name string) bool { return texts[name] != "" }
	if o.Scripts, err = FindFiles(p.String(ScriptsName), packed); err != nil {
		return nil, err
	}
	for i := range o.Scripts {
		f := &o.Scripts[i]
		var ok bool
		if f.Text, ok = texts[f.Name]; ok { // one of pgbench's own may have been changed, too
			continue
		}
		if f.Text, ok = Builtin(f.Name); ok {
			continue
		}
		if f.Text, err = text(f.Name); err != nil {
			return nil, err
		}
	}
	return New(o)
}
