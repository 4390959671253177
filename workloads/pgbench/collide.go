package pgbench

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
	"interleave/workloads/sql"
)

// Example is a pair of script executions that may conflict.
type Example struct {
	// Text is a script for package sessions: the setup, then the statements of A, then those of B.
	Text string
	// Assumed holds, by the index of a session statement, the rows on which later \set or \if
	// commands depended. The scripts cannot produce an interleaving that returns other rows.
	Assumed map[int][][]sql.Value
}

// Examples pairs executions of the scripts, each recorded alone on the initial rows.
func (w *Workload) Examples(protocol string) []Example {
	w, err := w.reload(w.files(), protocol)
	if err != nil {
		return nil
	}
	var first, second [][]trace
	for i := range w.scripts {
		first, second = append(first, w.traces(i, 0)), append(second, w.traces(i, 1))
	}
	var all []Example
	for i := range w.scripts {
		for j := i; j < len(w.scripts); j++ {
			for _, conflict := range []func(a, b *trace) bool{writeSkew, sameLocks, crossedReads, oppositeLockOrder, overlap, anyPair} {
				e, ok := w.firstExample(first[i], second[j], conflict)
				if ok && !slices.ContainsFunc(all, func(o Example) bool { return o.Text == e.Text }) {
					all = append(all, e)
				}
			}
		}
	}
	return all
}

// trace is one successful execution of a script.
type trace struct {
	statements   []string
	assumed      map[int][][]sql.Value
	read, locked []txnproto.Key // read is sorted and includes locked
}

const tracesPerScript = 40

func (w *Workload) traces(script, client int) (all []trace) {
	e := newEditor(w.scripts[script], w.names)
	if w.scripts[script].Weight == 0 || e.joinsStatements() {
		return nil
	}
	for seed, work := 1, 0; seed <= tracesPerScript && work < maxSerialWork; seed++ {
		t := trace{assumed: map[int][][]sql.Value{}}
		var symbolic []string // variables that the session's own \gset assigns
		run := w.newSerialRun()
		run.observe = func(s *state, rows [][]sql.Value) {
			p := e.parts[s.at]
			text := substitute(p.body, func(name string) (string, bool) {
				v, ok := w.variable(s)(name)
				return variableText(v), ok && !slices.Contains(symbolic, name)
			})
			if p.results && e.needsValues(p) {
				t.assumed[len(t.statements)] = rows
				symbolic = slices.DeleteFunc(symbolic, func(name string) bool { return slices.Contains(p.defines, name) })
			} else if p.results {
				text += ` \gset ` + p.prefix
				symbolic = append(symbolic, p.defines...)
			}
			t.statements = append(t.statements, strings.TrimSpace(text))
		}
		ok := run.execute(script, client, seed)
		work += run.store.work
		t.read, t.locked = slices.Compact(slices.Sorted(slices.Values(run.store.read))), run.store.locked
		if ok && len(t.read) <= maxExampleRows {
			all = append(all, t)
		}
	}
	return all
}

// needsValues reports whether a query's results are used in a way that a session cannot express.
func (e *editor) needsValues(query *part) bool {
	return query.anyRows || slices.ContainsFunc(e.parts[query.index+1:], func(p *part) bool {
		return (p.does != runs || p.quoted) && p.uses(query.defines) || p.does == sets && slices.Contains(query.defines, p.defines[0])
	})
}

func (t *trace) reads(k txnproto.Key) bool {
	_, found := slices.BinarySearch(t.read, k)
	return found
}

// sameLocks suggests a lost update.
func sameLocks(a, b *trace) bool { return len(a.locked) > 0 && slices.Equal(a.locked, b.locked) }

// writeSkew is tried first: snapshot isolation and version columns allow it, so it explains why they fail.
func writeSkew(a, b *trace) bool {
	return crossedReads(a, b) && !slices.ContainsFunc(a.locked, func(k txnproto.Key) bool { return slices.Contains(b.locked, k) })
}

// crossedReads suggests a cycle of dependencies through different rows.
func crossedReads(a, b *trace) bool {
	return !sameLocks(a, b) && slices.ContainsFunc(a.locked, b.reads) && slices.ContainsFunc(b.locked, a.reads)
}

// oppositeLockOrder suggests a deadlock.
func oppositeLockOrder(a, b *trace) bool {
	last := -1
	for i, k := range a.locked {
		if at := slices.Index(b.locked, k); at >= 0 && slices.Index(a.locked, k) == i {
			if at < last {
				return true
			}
			last = at
		}
	}
	return false
}

func overlap(a, b *trace) bool {
	return slices.ContainsFunc(a.locked, b.reads) || slices.ContainsFunc(b.locked, a.reads)
}

// anyPair allows for phantoms, which involve no common key.
func anyPair(_, _ *trace) bool { return true }

func (w *Workload) firstExample(first, second []trace, conflict func(a, b *trace) bool) (Example, bool) {
	for i := range first {
		for j := range second {
			if conflict(&first[i], &second[j]) {
				return w.example(&first[i], &second[j]), true
			}
		}
	}
	return Example{}, false
}

func (w *Workload) example(a, b *trace) Example {
	var text strings.Builder
	text.WriteString(w.exampleSetup(slices.Concat(a.read, b.read)))
	assumed, step := map[int][][]sql.Value{}, 0
	for session, t := range []*trace{a, b} {
		for i, statement := range t.statements {
			if rows, ok := t.assumed[i]; ok {
				assumed[step] = rows
			}
			fmt.Fprintf(&text, "%c: %s;\n", 'A'+session, statement)
			step++
		}
	}
	return Example{text.String(), assumed}
}
