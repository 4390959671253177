package sqlgrammar

import (
	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/sqltext"
)

// Survey is like Parse, but continues after an unsupported feature by skipping the expression, table element or
// table option that contains it. It returns the statement without the skipped parts, and an error for each
// unsupported feature. The statement is nil if parsing could not continue.
func Survey(text string, syntax sqltext.Syntax, catalog Catalog) (*Statement, []*Error) {
	var refused []*Error
	s, err := parse(text, syntax, catalog, &refused)
	if err != nil && err.Feature != "" {
		refused = append(refused, err)
	}
	return s, refused
}

// clauseWords are the keywords at which Survey stops skipping an unsupported expression.
var clauseWords = set(`as asc desc else end except for from group having inner intersect join left limit lock on order returning then union when where`)

// resuming calls item and returns its result. During Survey, if the item has an unsupported feature, resuming
// records the feature, skips to the next comma, closing parenthesis or word in ends, and returns nil.
func (p *parser) resuming(item func() nodes.Node, ends map[string]bool) nodes.Node {
	if p.refused == nil {
		return item()
	}
	start := p.next
	defer func() {
		r := recover()
		if r == nil {
			return
		}
		err, ok := r.(*Error)
		if !ok || err.Feature == "" {
			panic(r)
		}
		*p.refused = append(*p.refused, err)
		p.next = start
		for depth := 0; p.peek().kind != end; p.next++ {
			switch t := p.peek(); {
			case depth == 0 && t.at > err.At && (t.is(",") || t.is(")") || t.kind == word && ends[t.text]):
				return
			case t.is("("), t.is("case"):
				depth++
			case t.is(")"), t.is("end"):
				depth--
			}
		}
	}()
	return item()
}
