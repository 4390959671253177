package pgbench

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"interleave/workloads/sql"
	"interleave/workloads/sql/sqltext"
)

// variable is a client's variable.
type variable struct {
	value sql.Value
	set   bool
}

const maxVariables = 10_000 // variables in the scripts of one spec

// names numbers the variables of all scripts.
type names struct{ list []string }

func (n *names) of(name string) int {
	if at := slices.Index(n.list, name); at >= 0 {
		return at
	}
	if name == "" || nameLength(name) < len(name) {
		mistakef("invalid variable name %q: want letters, underscores and non-leading digits", sqltext.Excerpt(name))
	}
	if len(n.list) == maxVariables {
		mistakef("more than the limit of %d variables", maxVariables)
	}
	n.list = append(n.list, name)
	return len(n.list) - 1
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

// nameLength returns the length of the variable or function name at the start of text.
func nameLength(text string) int {
	for i := range len(text) {
		c := text[i]
		if letter := c == '_' || c >= utf8.RuneSelf || c|0x20 >= 'a' && c|0x20 <= 'z'; !letter && (i == 0 || !isDigit(c)) {
			return i
		}
	}
	return len(text)
}

// given are the predefined variables, which have the first numbers.
var given = []string{"scale", "client_id", "random_seed", "default_seed"}

const (
	scaleAt = iota
	clientAt
	randomSeedAt
	defaultSeedAt
)

// defaultSeed is fixed, so that hashing picks the same hot keys in every run. pgbench draws one.
const defaultSeed = 5432

// atBegin returns a client's variables before its first script.
func (w *Workload) atBegin(client int64) []variable {
	all := make([]variable, len(w.names.list))
	all[scaleAt] = variable{w.scale, true}
	all[clientAt] = variable{sql.IntValue(client), true}
	all[randomSeedAt] = variable{sql.IntValue(int64(w.seed)), true}
	all[defaultSeedAt] = variable{sql.IntValue(defaultSeed), true}
	return all
}

// variable returns the lookup function for :name in a statement.
func (w *Workload) variable(s *state) func(string) (sql.Value, bool) {
	return func(name string) (sql.Value, bool) {
		at := slices.Index(w.names.list, name)
		if at < 0 {
			return sql.Value{}, false
		}
		v := s.variables[at]
		if isDouble(v.value) {
			return w.asConstant(rounded(v.value.Float())), true
		}
		return v.value, v.set
	}
}

// keep sets the variables of \gset or \aset.
func (w *Workload) keep(c *command, s *state, rows [][]sql.Value) {
	if len(rows) != 1 && !c.anyRows {
		mistakef("expected one row, got %d", len(rows))
	}
	if len(rows) == 0 {
		return
	}
	for i, name := range c.statement.Columns {
		v := rows[len(rows)-1][i]
		if isDouble(v) {
			v = w.asConstant(v.Float())
		} else if v.Kind() == sql.Numeric && !strings.Contains(v.String(), ".") {
			v = sql.IntValue(v.Int())
		}
		s.variables[w.names.of(c.prefix+name)] = variable{v, true}
	}
}

// rounded keeps the 15 significant digits that pgbench prints.
func rounded(x float64) float64 {
	x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'g', 15, 64), 64) // overflow gives infinity
	return x
}

// asConstant types a double as the server types its text: 5 is an integer and 2.5 a numeric.
func (w *Workload) asConstant(x float64) sql.Value {
	switch size := math.Abs(x); {
	case !(size < 1e15), x != 0 && size < 1e-4: // written with an exponent
		return sql.FloatValue(x)
	case x == math.Floor(x):
		return sql.IntValue(int64(x))
	}
	text := sql.TextValue(strconv.FormatFloat(x, 'f', -1, 64))
	return new(sql.Database).AskStart(w.toNumeric, func(string) (sql.Value, bool) { return text, true }).Rows[0][0]
}

// operand types a variable for an expression. pgbench infers the type of a query result from its text.
func operand(name string, v sql.Value) sql.Value {
	if v.Kind() != sql.Text && v.Kind() != sql.Numeric {
		return v
	}
	text := strings.ToLower(v.String())
	abbreviates := func(word string) bool { return text != "" && strings.HasPrefix(word, text) }
	switch {
	case text == "null":
		return sql.Value{}
	case abbreviates("true"), abbreviates("yes"), text == "on":
		return sql.BoolValue(true)
	case abbreviates("false"), abbreviates("no"), text == "of", text == "off":
		return sql.BoolValue(false)
	}
	n := sql.ParseValue(strings.TrimSpace(text))
	if n.Kind() == sql.Text {
		mistakef("variable %q is %q: want a number or a boolean", name, sqltext.Excerpt(v.String()))
	}
	return n
}

// variableText formats a value as pgbench does.
func variableText(v sql.Value) string {
	switch {
	case v.IsNull():
		return "NULL"
	case v.IsBool():
		return strconv.FormatBool(v.IsTrue())
	default:
		return v.String()
	}
}

// splicedVariable finds a variable that continues a word, as in accounts:n. The grammar would read
// it as an alias.
func splicedVariable(text string) string {
	for at, t := range sqltext.Tokens(text) {
		if rest, ok := strings.CutPrefix(text[at+len(t.Text):], ":"); ok && t.Kind == sqltext.Word && nameLength(rest) > 0 {
			return rest[:nameLength(rest)]
		}
	}
	return ""
}

// substitute replaces each defined :name. Like pgbench, it ignores quoting.
func substitute(text string, lookup func(name string) (string, bool)) string {
	parts := strings.Split(text, ":")
	var b strings.Builder
	b.WriteString(parts[0])
	for i, part := range parts[1:] {
		if n, cast := nameLength(part), i > 0 && parts[i] == ""; n > 0 && !cast {
			if value, ok := lookup(part[:n]); ok {
				b.WriteString(value + part[n:])
				continue
			}
		}
		b.WriteString(":" + part)
	}
	return b.String()
}

// substituteQuoted replaces only the variables inside quotes.
func substituteQuoted(text string, variable func(string) (sql.Value, bool)) string {
	var b strings.Builder
	for _, t := range sqltext.Tokens(text) {
		if t.Kind == sqltext.Quoted {
			t.Text = substitute(t.Text, func(name string) (string, bool) {
				v, ok := variable(name)
				return variableText(v), ok
			})
		}
		b.WriteString(t.Text)
	}
	return b.String()
}
