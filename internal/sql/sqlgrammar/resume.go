package sqlgrammar

import (
	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqltext"
)

// Survey is Parse for a statement that has an unsupported feature. It skips each expression, table
// element or table option that has one, and returns all features. The statement is what remains, or
// nil if parsing could not continue.
func Survey(text string, syntax sqltext.Syntax, catalog Catalog) (*Statement, []*Error) {
	var refused []*Error
	s, err := parse(text, syntax, catalog, &refused)
	if err != nil && err.Feature != "" {
		refused = append(refused, err)
	}
	return s, refused
}

// These words end an expression that is skipped.
var clauseWords = set(`as asc desc else end except for from group having inner intersect join left limit lock on order returning then union when where`)

// resuming reads an item. In a survey, it returns nil for one with an unsupported feature, which it
// skips up to a comma, a closing parenthesis or one of the words.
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
