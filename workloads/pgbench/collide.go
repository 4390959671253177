package pgbench

import (
	"fmt"
	"slices"
	"strings"

	"interleave/sim/rng"
	"interleave/workloads/sql"
)

// mostRows bounds how many rows of a table stand in a collision.
const mostRows = 5

// Collisions are pairs of scripts as statements that two people type: A: begin. The second one draws
// other values for its variables than the first, or the same ones, or has the first two of these
// the other way round. Package sessions finds out what can come of them.
func (w *Workload) Collisions() []string {
	const maxRead = 5_000_000 // startWith reads every row into memory
	if w.db.InitialRows() > maxRead {
		return nil
	}
	var all []string
	for i := range w.scripts {
		for j := i; j < len(w.scripts); j++ {
			for _, second := range []struct {
				seed    uint64
				swapped bool
			}{{2, false}, {1, false}, {1, true}} {
				drawn := map[string]bool{}
				a := w.typed("A", w.scripts[i], rng.StreamOf(1, 1), false, drawn)
				b := w.typed("B", w.scripts[j], rng.StreamOf(second.seed, 1), second.swapped, drawn)
				if text := w.startWith(drawn) + "\n" + a + b; a != "" && b != "" && !slices.Contains(all, text) {
					all = append(all, text)
				}
			}
		}
	}
	return all
}

// typed are the statements of a script with values for its variables, and the names of those that a
// query sets. Where it depends on one of these how the script goes on, its condition is taken as true.
func (w *Workload) typed(name string, s *script, rand rng.Stream, swapped bool, drawn map[string]bool) string {
	now := state{variables: w.atBegin(1)}
	var b strings.Builder
	var set []int                // variables, as they come
	later := map[string]string{} // those that depend on a query, as what they are computed from
	value := func(name string) string {
		if text, ok := later[name]; ok {
			return text
		}
		if v, ok := w.variable(&now)(name); ok {
			return v.String()
		}
		return ":" + name
	}
	for now.at < len(s.commands) {
		c := &s.commands[now.at]
		if c.does == runs {
			if swapped && len(set) > 1 {
				x, y := &now.variables[set[0]], &now.variables[set[1]]
				x.value, y.value = y.value, x.value
				swapped = false
			}
			text := sql.Fill(c.source.Text, value)
			if c.results {
				text += ` \gset ` + c.prefix
			}
			fmt.Fprintf(&b, "%s: %s;\n", name, strings.TrimSpace(text))
			now.at++
			continue
		}
		if !now.known(c, &rand) {
			now.at++
			if c.does == sets {
				_, text, _ := strings.Cut(strings.TrimSpace(strings.TrimPrefix(c.source.Text, `\set`)), " ")
				later[w.names.list[c.variable]] = "(" + sql.Fill(strings.TrimSpace(text), value) + ")"
			}
		}
		if v := c.variable; c.does == sets && now.variables[v].set && !slices.Contains(set, v) {
			set = append(set, v)
			drawn[now.variables[v].value.String()] = true
		}
	}
	return b.String()
}

// known carries out a command, and reports false where it needs what only a query would tell.
func (s *state) known(c *command, rand *rng.Stream) (ok bool) {
	if c.does == sleeps {
		return false
	}
	defer func() {
		if m := recover(); m != nil {
			if _, ok = m.(mistake); !ok {
				panic(m)
			}
			ok = false
		}
	}()
	s.step(c, rand)
	return true
}

// startWith are the tables with few rows: those that hold a value which was drawn, and what these
// refer to.
func (w *Workload) startWith(drawn map[string]bool) string {
	create, tables := w.Start()
	kept := make([][]bool, len(tables))
	for i := range tables {
		kept[i] = make([]bool, len(tables[i].Rows))
	}
	for range 2 { // those that they refer to come with the second look
		for i := len(tables) - 1; i >= 0; i-- {
			n := 0
			for j, row := range tables[i].Rows {
				if n >= mostRows {
					break
				}
				if kept[i][j] = kept[i][j] || len(tables[i].Rows) <= mostRows || slices.ContainsFunc(row[:1], func(v sql.Value) bool { return drawn[v.String()] }); !kept[i][j] {
					continue
				}
				n++
				for _, v := range row[1:] {
					drawn[v.String()] = true
				}
			}
			for j := range min(mostRows, len(kept[i])) { // a script may look for any row
				kept[i][j] = kept[i][j] || n == 0
			}
		}
	}
	var b strings.Builder
	for _, c := range create {
		b.WriteString(c + ";\n")
	}
	for i, t := range tables {
		for j, row := range t.Rows {
			if !kept[i][j] {
				continue
			}
			var cells []string
			for _, v := range row {
				cells = append(cells, v.Literal())
			}
			fmt.Fprintf(&b, "insert into \"%s\" values (%s);\n", t.Name, strings.Join(cells, ", "))
		}
	}
	return b.String()
}
