package pgbench

import (
	"slices"
	"strings"

	"interleave/txnproto"
	"interleave/workloads"
	"interleave/workloads/sql"
)

// decidesKeys implements workloads.FuncWorkload.DecidesKeys.
func (w *Workload) decidesKeys(tx *workloads.Tx, _ *txnproto.Op) bool {
	r := w.request(tx)
	return r.now.at >= len(r.commands) || r.commands[r.now.at].decidesKeys
}

// decidesKeys reports whether the keys of a transaction may depend on what the statement at the given position reads:
// either within the statement, or through the variables that it sets.
func (s *script) decidesKeys(at int) bool {
	c := &s.commands[at]
	if !c.statement.KeysAreKnown() {
		return true
	}
	if !c.results {
		return false
	}
	var derived []string // the variables whose values come from the result
	for _, column := range c.statement.Columns {
		derived = append(derived, c.prefix+column)
	}
	conditional := false
	for i := at + 1; i < len(s.commands); i++ {
		later := &s.commands[i]
		conditional = conditional || later.does == asksIf || later.does == jumps
		switch text := later.source.Text; {
		case later.does == runs && later.statement.Verb == sql.Commits && !conditional:
			return false // to the next transaction, the variables are arguments
		case later.does == sleeps || !mentions(text, derived):
		case later.does == sets:
			derived = append(derived, strings.Fields(text)[1])
		case later.does != runs || !later.onlyStores(derived):
			return true
		}
	}
	return false
}

// onlyStores reports whether c is an UPDATE that uses the variables only as new values of columns that are not keys.
func (c *command) onlyStores(variables []string) bool {
	words := strings.Fields(c.source.Text)
	search := slices.IndexFunc(words, func(word string) bool {
		return strings.EqualFold(word, "where") || strings.EqualFold(word, "from")
	})
	isUpdate := strings.EqualFold(words[0], "update") && search >= 0
	return isUpdate && c.statement.KeysAreKnown() && !c.results && !mentions(strings.Join(words[search:], " "), variables)
}
