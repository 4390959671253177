//go:build slow

package cli

import (
	"regexp"
	"strings"
	"testing"
)

func TestRunsThatLookBetterThanTheyAre(t *testing.T) {
	sql := "run --protocol postgres --replication none --clients 16 --duration 3s --seed 1 --schema " +
		saved(t, "schema.sql", "create table seat (id int primary key, sold int); insert into seat values (1, 0);") + " --sql "
	const impatient = "begin;\nset local lock_timeout = '10ms';\nupdate seat set sold = sold + 1 where id = 1;\n\\sleep 20 ms\ncommit;\n"
	declines := sql + saved(t, "declines.sql", "begin;\nselect sold from seat;\n\\sleep 20 ms\nrollback;\n")
	const cutOff = "run --protocol 2pl --distribution uniform --fault partition:clients/nodes@1s --duration 4s "
	for _, c := range []struct{ line, words, met, missed string }{
		{sql + saved(t, "impatient.sql", impatient), "errors ended 96% of the requests", "failed > 95%", "p99 < 50ms"},
		{declines, "no commits", "", "rolled_back = 0"},
		{skewed + "--protocol occ --max-attempts 3", "gave up", "p50 < 1s", "p99 < 1s"},
		{skewed + "--protocol 2pl-woundwait --classes hi:1:ops=10;lo:1:ops=10 --priority hi=1 --clients 300", "class lo, 73% late", "hi.starved < 0.1%", "starved_worst < 0.1%"},
		{skewed + "--protocol 2pl-nowait --theta 0.99 --fresh-keys", "retries escape the contended keys", "failed = 0", "abort_ratio < 50%"},
		{cutOff + "--rate 100", "a fault is still in effect", "unfinished > 100", "p99 < 50ms"},
		{cutOff + "--rate 100", "a fault is still in effect", "unfinished > 100", "failed = 0"}, // After 200 s, 97% have failed.
		{cutOff + "--rate 20", "a fault is still in effect", "unstable < 1", "p99 < 50ms"},
		{skewed + "--protocol 2pl-waitdie --clients 200 --mpl 8 --admission-order lifo --duration 2s", "too short", "failed = 0", "p50 < 1h"},
	} {
		o := simulatedOutputs(t, strings.Fields(c.line)...)
		for name, text := range o.texts {
			if !strings.Contains(text, c.words) {
				t.Errorf("%s: no %q in the %s: %.1500s", c.line, c.words, name, text)
			}
		}
		if c.met != "" && !o.meets(c.met) || o.meets(c.missed) {
			t.Errorf("%s: want %s to be met, and %s to be missed", c.line, c.met, c.missed)
		}
	}
	wantOutput(t, declines+" --require failed=0", exitInconclusive, "postgres: 0%, but that is not valid: no commits")
	wantOutput(t, "run --max-attempts 3 --require missed<1%", exitBadInput, "the metric failed")
}

func TestStarvedClassesOmitNoProtocol(t *testing.T) {
	got := stdoutOf(t, strings.Fields(skewed+"--protocol occ,2pl-nowait --classes s:99:ops=2;l:1:ops=40 --max-attempts 5 --duration 3s")...)
	if !regexp.MustCompile(`worst first:\n  occ +l \d+%.*\n  2pl-nowait +l \d+%`).MatchString(got) {
		t.Error(got)
	}
}
