package pgbench

import (
	"math"
	"slices"
	"strings"
	"time"

	"interleave/workloads/sql"
	"interleave/workloads/sql/sqltext"
)

// meta adds a meta-command, whose name is in lower case.
func (r *reader) meta(word, rest string) {
	c := command{source: r.at}
	here := len(r.commands)
	var b *block
	if word == `\elif` || word == `\else` || word == `\endif` {
		if len(r.ifs) == 0 {
			mistakef(`%s without matching \if`, word)
		}
		if word != `\elif` && !isBlank(rest) {
			mistakef("unexpected argument %q: %s takes none", sqltext.Excerpt(rest), word)
		}
		b = &r.ifs[len(r.ifs)-1]
		if b.open < 0 && word != `\endif` {
			mistakef(`%s after \else`, word)
		}
	}
	switch word {
	case `\set`:
		name, value := cutWord(rest)
		if value == "" {
			mistakef("want a name and an expression")
		}
		c.does, c.value, c.variable = sets, parseExpression(value, r.names), r.names.of(name)
	case `\sleep`:
		c.does = sleeps
		c.value, c.unit = r.pause(strings.Fields(rest))
	case `\if`:
		c.does, c.value = asksIf, parseExpression(rest, r.names)
		r.ifs = append(r.ifs, block{open: here})
	case `\elif`:
		r.commands = append(r.commands, command{does: jumps, source: r.at})
		b.jumps = append(b.jumps, here)
		r.commands[b.open].next = here + 1
		c.does, c.value, b.open = asksIf, parseExpression(rest, r.names), here+1
	case `\else`:
		c.does = jumps
		b.jumps = append(b.jumps, here)
		r.commands[b.open].next = here + 1
		b.open = -1
	case `\endif`:
		c.does = nothing
		if b.open >= 0 {
			r.commands[b.open].next = here
		}
		for _, j := range b.jumps {
			r.commands[j].next = here
		}
		r.ifs = r.ifs[:len(r.ifs)-1]
	default:
		mistakef("%s is not supported: want \\set, \\sleep, \\if, \\elif, \\else, \\endif, \\gset or \\aset", word)
	}
	r.commands = append(r.commands, c)
}

func isBlank(text string) bool {
	for _, t := range sqltext.Tokens(text) {
		if t.Unclosed || !t.Blank() && t.Text != ";" {
			return false
		}
	}
	return true
}

var sleepUnits = map[string]time.Duration{"us": time.Microsecond, "ms": time.Millisecond, "s": time.Second, "": time.Second}

// pause reads the arguments of \sleep: a number or a variable, and a unit.
func (r *reader) pause(words []string) (expression, time.Duration) {
	if len(words) == 0 || len(words) > 2 {
		mistakef("want a number and a unit: us, ms or s")
	}
	amount, suffix := words[0], ""
	if len(words) == 2 {
		suffix = words[1]
	} else if amount[0] != ':' { // 10ms
		amount = strings.TrimRight(amount, "musMUS")
		suffix = words[0][len(amount):]
	}
	unit := sleepUnits[strings.ToLower(suffix)]
	if unit == 0 {
		mistakef("unrecognized time unit %q, must be us, ms or s", suffix)
	}
	e := parseExpression(amount, r.names)
	if name, ok := strings.CutPrefix(amount, ":"); ok && nameLength(name) == len(name) { // pgbench truncates a variable
		return func(v *evaluation) sql.Value { return sql.FloatValue(math.Trunc(rounded(double(e(v))))) }, unit
	}
	return func(v *evaluation) sql.Value { return sql.FloatValue(double(e(v))) }, unit
}

// capture attaches \gset to the last statement, or \aset to each statement of the last SQL command.
func (r *reader) capture(prefix string, aset bool) {
	last := len(r.commands) - 1
	if last < 0 || r.commands[last].does != runs || r.commands[last].results {
		mistakef("must follow a SQL statement")
	}
	if _, extra := cutWord(prefix); extra != "" {
		mistakef("too many arguments: want at most a prefix")
	}
	if !aset && r.commands[last].statement.Columns == nil {
		mistakef("the preceding statement returns no result")
	}
	first := last
	for aset && r.commands[first].joined {
		first--
	}
	var assigned []string
	for i := first; i <= last; i++ {
		c := &r.commands[i]
		substitute(c.source.Text, func(name string) (string, bool) {
			if slices.Contains(assigned, name) { // pgbench would send its old value
				mistakef(`:%s is set and used in the same command: want \aset instead of \; between the statements`, name)
			}
			return "", false
		})
		c.results, c.anyRows, c.prefix = c.statement.Columns != nil, aset, prefix
		for _, name := range c.statement.Columns {
			if name == "?column?" {
				mistakef("a result column has no name: want an alias, as in select n + 1 as m")
			}
			r.names.of(prefix + name)
			assigned = append(assigned, prefix+name)
		}
	}
}
