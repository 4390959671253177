package sql

import "interleave/internal/base/input"

// AccessPath is how a statement has read a table, for itself or for a foreign key.
type AccessPath struct {
	Statement string `json:"statement"` // an excerpt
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

// maxAccessPaths bounds the log, because variables inside quotes make new statements.
const maxAccessPaths = 200

// accessLog holds the distinct paths.
type accessLog struct {
	paths []AccessPath
	seen  map[access]bool
}

type access struct {
	statement string
	index     *index
	scan      bool
}

func (r *run) noteAccess(p *path) {
	log := &r.db.accesses
	if r.db.protocol == nil || r.statement == nil || !r.simulated {
		return
	}
	if p.noted || len(log.paths) == maxAccessPaths {
		return
	}
	p.noted = true
	key := access{r.statement.Text, p.index, p.sequential()}
	if log.seen[key] {
		return
	}
	if log.seen == nil {
		log.seen = map[access]bool{}
	}
	log.seen[key] = true
	a := AccessPath{Statement: excerpt(r.statement), Table: p.table.name, Method: "sequential scan"}
	if !p.sequential() {
		a.Method, a.Index = "index scan", p.index.name
	}
	log.paths = append(log.paths, a)
}

// AccessPaths returns the paths used since SetProtocol, in order of first use.
func (d *execDatabase) AccessPaths() []AccessPath { return d.accesses.paths }
