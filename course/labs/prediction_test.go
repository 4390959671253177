package labs

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// playWithAnswer plays a lab whose first answer has the given conditions, and whose second never holds. In the case
// "cycle", T1 and T2 deadlock. The cases "few" and "many" commit 2 and 10 requests.
func playWithAnswer(t *testing.T, when string) (*Lab, []Outcome, error) {
	t.Helper()
	text := `
question: Why?
run: {replication: none, warmup: 0s, clients: 1}
cases:
  - {name: cycle, protocol: 2pl, schedule: w1(x) w2(y) w1(y) w2(x) c1 c2}
  - {name: few, protocol: 2pl, run: {distribution: uniform, per-client: 2}}
  - {name: many, protocol: 2pl, run: {distribution: uniform, per-client: 10}}
  - {name: logged, run: {schema: t.sql, sql: add.sql, per-client: 1}}
tables: [{values: [commits, waits]}]
predict:
  question: Well?
  answers:
    - {text: One, verdict: It holds., when: ` + when + `}
    - {text: Two, verdict: Never., when: {cycle: [commits = T9]}}
`
	l := &Lab{files: fstest.MapFS{
		fileName:  {Data: []byte(text)},
		"t.sql":   {Data: []byte("create table t (n int primary key);")},
		"add.sql": {Data: []byte("insert into t values (1);")},
	}}
	if err := l.read(); err != nil {
		t.Fatal(err)
	}
	if err := l.check(); err != nil {
		return nil, nil, err
	}
	all, err := l.Play(t.Context())
	return l, all, err
}

func TestConditions(t *testing.T) {
	for when, want := range map[string]bool{
		`{cycle: [commits = T1]}`:                                true,
		`{cycle: [commits != T1]}`:                               false,
		`{cycle: ["waits = T1 waits for T2, T2 waits for T1"]}`:  true,
		`{cycle: [aborts has deadlock, aborts lacks T1]}`:        true,
		`{cycle: [aborts has deadlock], few: [commits lacks 2]}`: false,
		`{many: [commits > 9, commits < 11]}`:                    true,
		`{logged: [log has commit]}`:                             true,
		`{many: [commits > 10]}`:                                 false,
		`{few: [commits < many]}`:                                true,
		`{few: [commits > many]}`:                                false,
		`{cycle: [commits < 1]}`:                                 false,
	} {
		l, all, err := playWithAnswer(t, when)
		if err != nil {
			t.Fatalf("%s: %v", when, err)
		}
		text := l.Text(all, 80)
		if strings.Contains(text, "It holds.") != want || strings.Contains(text, "no verdict, because 0 answers") == want {
			t.Errorf("%s: want the answer to hold: %v, got\n%s", when, want, text)
		}
	}
}

func TestDecisiveCells(t *testing.T) {
	l, all, err := playWithAnswer(t, `{few: [commits < many]}`)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, cell := range slices.Concat(l.Report(all).Tables[0].Rows...) {
		if cell.Decisive {
			got = append(got, cell.Text)
		}
	}
	if want := []string{"2", "10"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestBadPredictions(t *testing.T) {
	for when, want := range map[string]string{
		`{}`:                         "predict: answer 1: want a text, a verdict and at least one condition",
		`{loop: [waits = none]}`:     `no case "loop": want one of ["cycle" "few" "many" "logged"]`,
		`{cycle: [waits is none]}`:   `condition "waits is none": want a value, one of =,`,
		`{cycle: [wait = none]}`:     `value "wait": want one of aborts,`,
		`{few: [commits > several]}`: "want a number after >, or one of the cases",
		`{cycle: [fsyncs != 1]}`:     `condition "fsyncs != 1" does not apply to case "cycle": want a run case`,
		`{few: [fsyncs > cycle]}`:    `does not apply to case "cycle"`,
	} {
		if _, _, err := playWithAnswer(t, when); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s\ngot  %v\nwant %s", when, err, want)
		}
	}
}

// The answer that holds is derived from the results, so it changes with the lab.
func TestVerdictFollowsResults(t *testing.T) {
	l := mustOpen(t, "two-transfers")
	l.Cases[0].Steps = l.Cases[1].Steps
	if r := l.Report(mustPlay(t, l)); r.Answer == nil || l.Predict.Answers[*r.Answer].Text != "Yes, after one waits" {
		t.Errorf("with the accounts in the same order: %q, notes %q", r.Verdict, r.Notes)
	}
}
