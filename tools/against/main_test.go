package main

import (
	"testing"

	"interleave/txnproto"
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
	s := sqliteTarget(t, nil)
	s.params = s.params.With("busy_timeout", "1h") // here only: there, nobody waits
	var all []comparison
	for i := range uint64(20) {
		all = append(all, comparison{"random script", generate("sqlite", 1, i)})
	}
	marks, err := s.compareAll(all, nil)
	if err != nil {
		t.Fatal(err)
	}
	if marks["!"] == 0 {
		t.Error("one who waits an hour for a lock gives the same as one who does not wait")
	}
}

func TestSettingsAreVerified(t *testing.T) {
	s := sqliteTarget(t, paramList{"foreign_keys": "true", "busy_timeout": "2s"})
	s.setup = func(map[string]string) []string { return nil } // The server keeps its defaults.
	want := "busy_timeout is 0 on the server, but 2s in the simulator\nforeign_keys is 0 on the server, but true in the simulator"
	if err := s.verifySettings(t.Context(), txnproto.MustProtocol("sqlite")); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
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
