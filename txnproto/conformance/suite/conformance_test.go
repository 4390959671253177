package suite

import (
	"slices"
	"strings"
	"testing"

	_ "interleave/internal/testutil/ballast"
	"interleave/txnproto"
	"interleave/txnproto/broken"
	"interleave/txnproto/conformance/property"

	_ "interleave/txnproto/protocols"
)

// eachSound runs a test for each protocol that is not meant to be broken, and for those whose
// promise depends on a parameter under its other values.
func eachSound(t *testing.T, test func(t *testing.T, p *txnproto.Protocol)) {
	for _, p := range txnproto.Protocols() {
		if !strings.HasPrefix(p.Name, "broken-") {
			t.Run(p.Name, func(t *testing.T) { test(t, p) })
		}
	}
	t.Run("2pl-basic, recoverable", func(t *testing.T) { test(t, With(txnproto.MustProtocol("2pl-basic"), "recoverable", "true")) })
	t.Run("si, first committer", func(t *testing.T) {
		test(t, With(txnproto.MustProtocol("si"), "conflict", "first-committer", "write skew", "phantom"))
	})
	t.Run("ssi, first committer", func(t *testing.T) { test(t, With(txnproto.MustProtocol("ssi"), "conflict", "first-committer")) })
	for _, locks := range []string{"exclusive", "shard"} {
		t.Run("calvin, "+locks+" locks", func(t *testing.T) { test(t, With(txnproto.MustProtocol("calvin"), "locks", locks)) })
	}
	p := txnproto.MustProtocol("postgres")
	const level = "default_transaction_isolation"
	t.Run("postgres at repeatable read", func(t *testing.T) { test(t, With(p, level, "repeatable read", "write skew", "phantom")) })
	t.Run("postgres at serializable", func(t *testing.T) { test(t, With(p, level, "serializable")) })
	p = txnproto.MustProtocol("innodb")
	t.Run("innodb at serializable", func(t *testing.T) { test(t, With(p, "transaction_isolation", "serializable")) })
	t.Run("innodb at read committed", func(t *testing.T) {
		test(t, With(p, "transaction_isolation", "read-committed", "read skew", "lost update", "write skew", "phantom"))
	})
	t.Run("sqlite with a log", func(t *testing.T) { test(t, With(txnproto.MustProtocol("sqlite"), "journal_mode", "wal")) })
}

// quickEffort keeps the suite cheap. The slow tests run all of it, on every protocol.
var quickEffort = property.Search{Schedules: 300, Seed: 1}

func explorerOf(p *txnproto.Protocol, search property.Search) explorer {
	x, err := newExplorer(p, search)
	if err != nil {
		panic(err)
	}
	return x
}

// runCheck runs the check of Run that has a name.
func runCheck(t *testing.T, p *txnproto.Protocol, name string) error {
	t.Helper()
	all := explorerOf(p, property.DefaultSearch).checks()
	i := slices.IndexFunc(all, func(c check) bool { return c.name == name })
	if i < 0 {
		t.Fatalf("there is no check %q", name)
	}
	return all[i].run()
}

func TestMainProtocolsConform(t *testing.T) {
	for _, name := range []string{"2pl", "to", "mvto", "occ", "si", "ssi", "postgres"} {
		t.Run(name, func(t *testing.T) { Hold(t, txnproto.MustProtocol(name), quickEffort) })
	}
	// Its read skew takes a write that sees more than the reads before it: no textbook's programs.
	t.Run("innodb of MySQL", func(t *testing.T) {
		Hold(t, With(txnproto.MustProtocol("innodb"), "innodb_snapshot_isolation", "false"), quickEffort)
	})
}

// TestBrokenProtocolsDoNotConform: the suite can fail.
func TestBrokenProtocolsDoNotConform(t *testing.T) {
	for _, name := range broken.Names() {
		t.Run(name, func(t *testing.T) {
			if explorerOf(txnproto.MustProtocol(name), property.DefaultSearch).passes() {
				t.Error("it passes")
			}
		})
	}
}
