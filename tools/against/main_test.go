package main

import (
	"testing"
)

// TestSQLite: random scripts give the same on SQLite, which needs no server, and here.
func TestSQLite(t *testing.T) {
	for _, mode := range []string{"delete", "wal"} {
		t.Run(mode, func(t *testing.T) {
			var all []comparison
			for i := range uint64(50) {
				all = append(all, comparison{"random script", generate("sqlite", 1, i)})
			}
			marks, err := sqliteTarget(t, paramList{"journal_mode": mode}).compareAll(all, nil)
			if err != nil {
				t.Fatal(err)
			}
			if marks["!"] > 0 || marks["="] < 40 {
				t.Errorf("%d the same, %d not explained: want 40 the same at least, and none that is not explained", marks["="], marks["!"])
			}
		})
	}
}

// TestDifferencesAreSeen: a protocol with other rules is caught.
func TestDifferencesAreSeen(t *testing.T) {
	s := systems["sqlite"]
	other := *s
	other.given = map[string]string{"busy_timeout": "1h"} // here only: there, nobody waits
	other.setup = func(map[string]string) []string { return nil }
	systems["sqlite"] = &other
	defer func() { systems["sqlite"] = s }()
	var all []comparison
	for i := range uint64(20) {
		all = append(all, comparison{"random script", generate("sqlite", 1, i)})
	}
	marks, err := sqliteTarget(t, nil).compareAll(all, nil)
	if err != nil {
		t.Fatal(err)
	}
	if marks["!"] == 0 {
		t.Error("one who waits an hour for a lock gives the same as one who does not wait")
	}
}

func sqliteTarget(t *testing.T, params paramList) *target {
	t.Helper()
	s, err := connect(t.Context(), &options{system: "sqlite", params: params})
	if err != nil {
		t.Fatal(err)
	}
	return s
}
