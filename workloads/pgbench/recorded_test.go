package pgbench

import (
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/workloads/sql"
)

// recorded reads cases of the form "input => answer". The answers are those of pgbench 15.18 and
// 17.10 with -n -D default_seed=5432.
func recorded(t *testing.T, file, separator string) (cases [][2]string) {
	text, err := os.ReadFile("testdata/" + file)
	if err != nil {
		t.Fatal(err)
	}
	for c := range strings.SplitSeq(strings.TrimSpace(string(text)), separator) {
		input, answer, _ := strings.Cut(c, "=> ")
		cases = append(cases, [2]string{input, answer})
	}
	return cases
}

// An answer is the output of debug(), "refused" before the run, or "error" during it.
func TestRecordedExpressions(t *testing.T) {
	for _, c := range recorded(t, "expressions.txt", "\n") {
		got, v := debugged(c[0])
		if digits, ok := strings.CutPrefix(c[1], "double "); ok && isDouble(v) {
			if want, _ := strconv.ParseFloat(digits, 64); math.Abs(v.Float()/want-1) < 1e-13 {
				continue
			}
		}
		if got != c[1] {
			t.Errorf("%sis %s, want %s", c[0], got, c[1])
		}
	}
}

func debugged(text string) (answer string, v sql.Value) {
	defer func() { asMistake(recover()) }()
	w := &Workload{names: &names{list: slices.Clone(given)}}
	answer = "refused"
	e := parseExpression(text, w.names)
	answer = "error"
	if v = e(&evaluation{w.atBegin(0), w.seed.Stream("test")}); v.IsNull() {
		return "null", v
	}
	return map[sql.Kind]string{sql.Int: "int ", sql.Float: "double ", sql.Bool: "boolean "}[v.Kind()] + variableText(v), v
}

// An answer lists the values in t after -t 2, and "error" if pgbench failed.
func TestRecordedScripts(t *testing.T) {
	for _, c := range recorded(t, "scripts.txt", "\n\n") {
		got := "error"
		d, err := newDriver(t, c[0])
		if err == nil {
			d.request(d.request(nil))
			got = d.values()
		}
		if got != c[1] {
			t.Errorf("%sgot %s (%v), want %s", c[0], got, err, c[1])
		}
	}
}

// driver runs requests serially.
type driver struct {
	w         *Workload
	generator txnproto.Generator
	store     sql.Memory
	abort     int              // the attempt to abort, from 1
	levels    []txnproto.Level // of each attempt
	talks     int
}

func newDriver(t *testing.T, script string) (*driver, error) {
	w, err := New(Options{Scripts: []File{{"f", script, 1}}, Schema: File{Text: "create table t (id serial primary key, v text)"}, Scale: 1})
	if err != nil {
		return nil, err
	}
	t.Cleanup(w.Close)
	return &driver{w: w, generator: w.Generator(7, "client/0", 0)}, nil
}

// request runs the next script of the client that ran p, or of a new client.
func (d *driver) request(p txnproto.Program) txnproto.Program {
	p = d.generator.Next(p)
	for conductor := p.(txnproto.Conductor); ; {
		p.Start(1, false)
		d.levels = append(d.levels, conductor.Level())
		var a txnproto.Action
		step := p.Next(nil, &a)
		for step != txnproto.StepCommit && step != txnproto.StepRollback {
			var result *txnproto.Result
			if step == txnproto.StepOp {
				result = d.store.Try(a.Op)
			} else if step == txnproto.StepTalk {
				d.talks++
			}
			step = p.Next(result, &a)
		}
		var end txnproto.End
		if len(d.levels) == d.abort {
			step, end.Reason = txnproto.StepRollback, txnproto.LockTimeout
		}
		d.store.End(step == txnproto.StepCommit)
		if conductor.Ended(end) == txnproto.AfterEnd {
			return p
		}
	}
}

func (d *driver) values() string {
	s := d.w.db.NewSession(nil)
	_, a := s.Ask(&d.store, sql.Source{Text: "select v from t order by id"}, nil)
	var all []string
	for _, row := range a.Rows {
		all = append(all, row[0].String())
	}
	if d.w.failed > 0 {
		all = append(all, "error")
	}
	return strings.Join(all, " ")
}
