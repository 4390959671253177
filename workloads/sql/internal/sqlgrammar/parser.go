package sqlgrammar

import (
	"cmp"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"
)

// parser reports errors by panicking with an *Error.
type parser struct {
	*Statement
	tokens    []token
	next      int
	mysql     bool
	catalog   Catalog
	spellings map[identifier]string
	upsert    *upsert   // set inside ON DUPLICATE KEY UPDATE
	refused   *[]*Error // collects unsupported features during Survey; nil during Parse
}

// identifier is a name in lower case. Tables and their aliases have a namespace of their own.
type identifier struct {
	name  string
	table bool
}

func set(words string) map[string]bool {
	m := map[string]bool{}
	for word := range strings.FieldsSeq(words) {
		m[word] = true
	}
	return m
}

// These words are never identifiers without quotes. They include PostgreSQL's keywords that could otherwise be
// mistaken for an alias or a column, so that PostgreSQL-only syntax fails to parse here.
var (
	reserved = set(`all and array as asc between by case check collate constraint create cross current_user default delete desc
		distinct else except exists false for foreign from group having ilike in inner insert intersect into is isnull join
		lateral left like limit natural not notnull null on only or order outer primary references returning right select
		session_user set table then true union unique update using values when where with`)
	reservedInMySQL = set(`div force ignore interval lock mod partition regexp rlike straight_join use xor`)
	notAliases      = set(`end fetch full glob indexed offset over window`)
)

func (p *parser) peek() token { return p.ahead(0) }

func (p *parser) ahead(n int) token { return p.tokens[min(p.next+n, len(p.tokens)-1)] }

func (p *parser) take() token {
	t := p.peek()
	if t.kind == end {
		p.fail()
	}
	p.next++
	return t
}

// match returns the number of tokens in phrase if the input continues with it, and otherwise 0. A phrase is a list
// of keywords and symbols separated by spaces.
func (p *parser) match(phrase string) (n int) {
	for part := range strings.SplitSeq(phrase, " ") {
		if !p.ahead(n).is(part) {
			return 0
		}
		n++
	}
	return n
}

// at reports whether the input continues with one of the phrases.
func (p *parser) at(phrases ...string) bool {
	return slices.ContainsFunc(phrases, func(phrase string) bool { return p.match(phrase) > 0 })
}

// oneOf consumes and returns the first phrase that matches, or returns "".
func (p *parser) oneOf(phrases ...string) string {
	for _, phrase := range phrases {
		if n := p.match(phrase); n > 0 {
			p.next += n
			return phrase
		}
	}
	return ""
}

func (p *parser) accept(phrases ...string) bool { return p.oneOf(phrases...) != "" }

func (p *parser) expect(phrases ...string) string {
	phrase := p.oneOf(phrases...)
	if phrase == "" {
		p.fail()
	}
	return phrase
}

func (p *parser) fail() { panic(&Error{At: p.peek().at}) }

func (p *parser) refuse(feature string) { panic(&Error{p.peek().at, feature}) }

// refuseAny raises a refusal if the input continues with one of the phrases. The refusal names the feature as
// prefix followed by that phrase in upper case.
func (p *parser) refuseAny(prefix string, phrases ...string) {
	for _, phrase := range phrases {
		if p.at(phrase) {
			p.refuse(prefix + strings.ToUpper(phrase))
		}
	}
}

// skipRest consumes the rest of a statement that has no effect.
func (p *parser) skipRest() {
	for p.peek().kind != end && !p.at(";") {
		p.next++
	}
}

func (p *parser) atName() bool {
	t := p.peek()
	return t.kind == quotedName || t.kind == doubleQuoted || t.kind == word && !reserved[t.text] && !(p.mysql && reservedInMySQL[t.text])
}

// name reads the name of anything but a table.
func (p *parser) name() string {
	p.expectName()
	return p.spell(false)
}

func (p *parser) tableName() string {
	p.expectName()
	return p.spell(true)
}

// expectName fails unless an identifier is next. SQLite also accepts a string.
func (p *parser) expectName() {
	if !p.atName() && (p.mysql || p.peek().kind != text) {
		p.fail()
	}
}

// spell consumes an identifier and returns its canonical spelling: the catalog's if the catalog has the name, and
// otherwise the spelling of its first use in the statement. A first use is converted to lower case unless it is a
// quoted table name or is in double quotes, so that \gset sets the same variables as under PostgreSQL.
func (p *parser) spell(table bool) string {
	t := p.peek()
	if t.text == "" || t.text[0] == ':' {
		p.fail()
	}
	p.next++
	p.ANSIQuotes = p.ANSIQuotes || p.mysql && t.kind == doubleQuoted
	id := identifier{strings.ToLower(t.text), table || p.at(".")}
	spelling, known := p.spellings[id]
	if known {
		return spelling
	}
	if t.kind != doubleQuoted && !id.table {
		t.text = id.name
	}
	if p.catalog != nil {
		spelling = p.catalog.Spelling(t.text, id.table)
	}
	if p.spellings == nil {
		p.spellings = map[identifier]string{}
	}
	p.spellings[id] = cmp.Or(spelling, t.text)
	return p.spellings[id]
}

// anyName reads an identifier where a reserved word is allowed too, as after a dot.
func (p *parser) anyName(table bool) string {
	if p.peek().kind != word {
		p.expectName()
	}
	return p.spell(table)
}

// label reads a word or a string that is not an identifier, such as a character set.
func (p *parser) label() string {
	if k := p.peek().kind; k == symbol || k == variable {
		p.fail()
	}
	return strings.ToLower(p.take().text)
}

func (p *parser) table() *nodes.RangeVar {
	t := &nodes.RangeVar{Relname: p.tableName(), Inh: true, Relpersistence: 'p'}
	if p.accept(".") {
		t.Schemaname, t.Relname = t.Relname, p.anyName(true)
	}
	if p.mysql && p.at("partition") {
		p.refuse("table partitioning")
	}
	return t
}

// commaList reads one or more items.
func (p *parser) commaList(item func() nodes.Node) *nodes.List {
	l := list(item())
	for p.accept(",") {
		l.Items = append(l.Items, item())
	}
	return l
}

func (p *parser) parenthesized(item func() nodes.Node) *nodes.List {
	p.expect("(")
	l := p.commaList(item)
	p.expect(")")
	return l
}

func (p *parser) nameList() *nodes.List {
	return p.parenthesized(func() nodes.Node { return &nodes.String{Str: p.name()} })
}

func list(items ...nodes.Node) *nodes.List { return &nodes.List{Items: items} }

func path(parts ...string) *nodes.List {
	l := list()
	for _, part := range parts {
		l.Items = append(l.Items, &nodes.String{Str: part})
	}
	return l
}

func stringConstant(s string) *nodes.A_Const { return &nodes.A_Const{Val: &nodes.String{Str: s}} }

func integerConstant(n int64) *nodes.A_Const { return &nodes.A_Const{Val: &nodes.Integer{Ival: n}} }
