package exec

import (
	"interleave/internal/base/input"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/plan"
)

// AccessPath says how a statement has read a table, either in its own query or to enforce a foreign key.
type AccessPath struct {
	Statement string `json:"statement"` // the start of the statement
	Table     string `json:"table"`
	Method    string `json:"method"` // "index scan" or "sequential scan"
	Index     string `json:"index,omitempty"`
}

// Scan describes the path in the style of EXPLAIN.
func (a AccessPath) Scan() string {
	if a.Index == "" {
		return input.Printable(a.Method + " on " + a.Table)
	}
	return input.Printable(a.Method + " using " + a.Index + " on " + a.Table)
}

// maxAccessPaths limits the size of the access log. A limit is needed because a script variable inside a quoted
// string produces a different statement text for each of its values.
const maxAccessPaths = 200

// accessLog holds the distinct access paths that statements have used.
type accessLog struct {
	paths []AccessPath
	seen  map[access]bool
}

type access struct {
	statement string
	index     *catalog.Index
	scan      bool
}

// NoteAccess adds a path to the database's AccessPaths, if it is new.
func (r *Run) NoteAccess(p *plan.Path) {
	log := &r.DB.accesses
	if r.DB.Protocol == nil || r.Statement == nil || !r.Simulated {
		return
	}
	if p.Noted || len(log.paths) == maxAccessPaths {
		return
	}
	p.Noted = true
	key := access{r.Statement.Text, p.Index, p.IsSequential()}
	if log.seen[key] {
		return
	}
	if log.seen == nil {
		log.seen = map[access]bool{}
	}
	log.seen[key] = true
	a := AccessPath{Statement: Excerpt(r.Statement), Table: p.Table.Name, Method: "sequential scan"}
	if !p.IsSequential() {
		a.Method, a.Index = "index scan", p.Index.Name
	}
	log.paths = append(log.paths, a)
}

// AccessPaths returns the paths used since SetProtocol, in order of first use.
func (d *Database) AccessPaths() []AccessPath { return d.accesses.paths }
