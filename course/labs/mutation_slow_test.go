//go:build slow

package labs

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// mutation breaks a lab's key statement or setting by replacing text in one file.
type mutation struct{ lab, file, from, to string }

var mutations = []mutation{
	{"anomalies", "lab.yaml", "isolation: serializable", "isolation: repeatable read"},
	{"anomalies", "dirty-read.sql", "set v = 2", "set v = 1"},
	{"cascading-abort", "lab.yaml", "protocol: 2pl}", "protocol: 2pl-basic}"},
	{"cascading-abort", "lab.yaml", `recoverable: "true"`, `recoverable: "false"`},
	{"commit-wait", "lab.yaml", `epsilon-ratio: "0"`, `epsilon-ratio: "1"`},
	{"conversion-deadlock", "lab.yaml", "update-lock: u", "update-lock: x"},
	{"crash", "transaction.sql", "begin;", ""},
	{"crash", "lab.yaml", ", crash: n1@150ms+100ms", ""},
	{"dead-coordinator", "lab.yaml", "c0@140ms", "c0@110ms"},
	{"dead-coordinator", "lab.yaml", `async-commit: "true"`, `async-commit: "false"`},
	{"deadlock-prevention", "lab.yaml", "2pl-woundwait", "2pl-waitdie"},
	{"durability", "lab.yaml", `clients: "50"`, `clients: "1"`},
	{"durability", "lab.yaml", "fsync: 5ms", "fsync: 1ms"},
	{"early-release", "lab.yaml", "protocol: 2pl", "protocol: rc"},
	{"granularity", "lab.yaml", `escalate-after: "20"`, `escalate-after: "0"`},
	{"idempotency-key", "key.sql", "key text primary key", "key text"},
	{"invariant", "constraint.sql", " check (balance >= 0)", ""},
	{"job-queue", "skip.sql", " skip locked", ""},
	{"last-seat", "lock.sql", " for update", ""},
	{"last-seat", "condition.sql", " and seats > 0", ""},
	{"late-operations", "lab.yaml", "to-thomas", "to"},
	{"lock-queue", "lab.yaml", "w3(x)", "r3(x)"},
	{"long-transactions", "read.sql", "A: begin;", ""},
	{"lost-update", "lock.sql", " for update", ""},
	{"one-in-stock", "condition.sql", " and qty > 0", ""},
	{"ordered-batches", "ordered.sql", " for update", ""},
	{"ordered-batches", "ordered.sql", "(3, 2) order by id", "(3, 2) order by id desc"},
	{"partition", "lab.yaml", ",partition:n2/n3@300ms+1s", ""},
	{"partition", "lab.yaml", "election-timeout: 400ms", "election-timeout: 100ms"},
	{"phantom", "lab.yaml", "protocol: 2pl", "protocol: si"},
	{"savepoints", "back.sql", "rollback to one", "rollback to two"},
	{"savepoints", "release.sql", "A: release one;", ""},
	{"side-effects", "order.sql", " isolation level serializable", ""},
	{"sqlite-modes", "immediate.sql", " immediate", ""},
	{"sqlite-modes", "lab.yaml", "journal_mode: wal", "journal_mode: delete"},
	{"two-transfers", "ordered.sql", "B: begin;", ""},
	{"two-transfers", "ordered.sql", "+ 300 where id = 1", "+ 300 where id = 2"},
	{"version-column", "plain.sql", "A: update stock set qty = 8 where id = 1;", ""},
	{"version-column", "version.sql", " and version = 3", ""},
	{"write-skew", "lock.sql", " for update", ""},
	{"write-skew", "rule.sql", " check (admins >= 1)", ""},
	{"write-skew", "lab.yaml", "isolation: repeatable read", "isolation: read committed"},
	{"write-skew", "lab.yaml", "isolation: serializable", "isolation: repeatable read"},
}

// TestMutations checks that each broken lab still runs but violates its expectations.
func TestMutations(t *testing.T) {
	for _, name := range Names() {
		if !slices.ContainsFunc(mutations, func(m mutation) bool { return m.lab == name }) {
			t.Errorf("lab %s has no mutation", name)
		}
	}
	for _, m := range mutations {
		t.Run(m.lab+"/"+m.file, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "lab")
			if err := mustOpen(t, m.lab).Copy(dir); err != nil {
				t.Fatal(err)
			}
			file := filepath.Join(dir, m.file)
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(file, []byte(strings.ReplaceAll(string(text), m.from, m.to)), 0o666); err != nil {
				t.Fatal(err)
			}
			if len(violations(m.lab, mustPlay(t, mustOpen(t, dir)))) == 0 {
				t.Errorf("replacing %q with %q violates no expectation", m.from, m.to)
			}
		})
	}
}
