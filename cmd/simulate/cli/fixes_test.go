package cli

import (
	"os"
	"testing"

	"interleave/reports"
	"interleave/txnproto"
	"interleave/txnproto/history"
)

func TestOnlyAnomaliesCondemnWeakerLevels(t *testing.T) {
	for verdict, want := range map[reports.Verdict]bool{
		reports.VerdictVirtualTimeBound: true, reports.VerdictCutShort: true, reports.VerdictLivelocked: true, reports.VerdictInvariant: false,
	} {
		trial := fixTrial{fixes: []fix{
			{result: &reports.Result{Verdict: reports.VerdictOK, Isolation: reports.Isolation{Found: history.Serializable.String()}}},
			{level: txnproto.Serializable, result: &reports.Result{Verdict: verdict}},
		}}
		if rows := trial.evaluate(); rows[0].Right != want || rows[1].Right {
			t.Errorf("%s: the baseline is correct: %v, the fix: %v", verdict, rows[0].Right, rows[1].Right)
		}
	}
}

func TestFixesAdvice(t *testing.T) {
	t.Chdir(t.TempDir())
	const schema = `create table polls (id int primary key, votes int check (votes >= 0));
create table ballots (id serial primary key, poll int references polls);
insert into polls values (1, 0);`
	for script, want := range map[string]string{
		// FOR UPDATE deadlocks with the foreign key's lock, as it does in PostgreSQL 15.
		"begin; insert into ballots (poll) values (1); select votes from polls where id = 1 \\gset\n" +
			"\\set n (2 * :votes + 2) / 2\nupdate polls set votes = :n where id = 1; commit;": "Recommended fix: SELECT FOR NO KEY UPDATE",
		// Only concurrent executions fail.
		"begin; select max(id) from polls \\gset\ninsert into polls values (:max + 1, 0); commit;": "Recommended fix: SERIALIZABLE",
		// Serial executions fail as often.
		"\\set n random(-1, 1)\nupdate polls set votes = :n where id = 1;": "No fix needed",
	} {
		for name, text := range map[string]string{"s.sql": schema, "t.sql": script} {
			if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		wantOutput(t, "run --sql t.sql --schema s.sql --protocol postgres --clients 3 --requests 60 --warmup 0s --cures", exitOK, want)
	}
}
