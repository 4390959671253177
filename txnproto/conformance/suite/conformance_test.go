package suite

import (
	"slices"
	"strings"
	"testing"

	_ "interleave/internal/testutil/ballast"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/broken"
	"interleave/txnproto/conformance/property"

	_ "interleave/txnproto/protocols"
)

// eachSound runs a test for each protocol that is not meant to be broken, and for some of them under other values of a
// parameter that changes their algorithm or their promise.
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
	t.Run("aria, fallback", func(t *testing.T) { test(t, With(txnproto.MustProtocol("aria"), "fallback", "true")) })
	p := txnproto.MustProtocol("postgres")
	const level = "default_transaction_isolation"
	t.Run("postgres at repeatable read", func(t *testing.T) { test(t, With(p, level, "repeatable read", "write skew", "phantom")) })
	t.Run("postgres at serializable", func(t *testing.T) { test(t, With(p, level, "serializable")) })
	p = txnproto.MustProtocol("innodb")
	t.Run("innodb at serializable", func(t *testing.T) { test(t, With(p, "transaction_isolation", "serializable")) })
	t.Run("innodb at read committed", func(t *testing.T) {
		test(t, With(p, "transaction_isolation", "read-committed", "read skew", "lost update", "write skew", "phantom"))
	})
}

// eachVariant is eachSound with further values of parameters, which get only the conformance suite.
func eachVariant(t *testing.T, test func(t *testing.T, p *txnproto.Protocol)) {
	eachSound(t, test)
	for _, v := range []struct{ protocol, param, value string }{
		{"2pl-waitdie", "queue", "youngest"},
		{"2pl-waitdie", "queue", "youngest-guarded"},
		{"2pl-woundwait", "timestamp", "attempt"},
		{"bamboo", "timestamp", "attempt"},
		{"bamboo", "timestamp", "conflict"},
		{"calvin", "locks", "exclusive"},
		{"calvin", "locks", "shard"},
		{"innodb", "innodb_snapshot_isolation", "true"},
		{"sqlite", "journal_mode", "wal"},
		{"sqlite", "transaction", "immediate"},
		{"sqlite", "busy_timeout", "100ms"},
	} {
		t.Run(v.protocol+", "+v.param+"="+v.value, func(t *testing.T) { test(t, With(txnproto.MustProtocol(v.protocol), v.param, v.value)) })
	}
}

// quickEffort has few random schedules, but all exhaustive searches.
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
	return checkNamed(t, explorerOf(p, property.DefaultSearch), name).run()
}

func checkNamed(t *testing.T, x explorer, name string) check {
	t.Helper()
	all := x.checks()
	i := slices.IndexFunc(all, func(c check) bool { return c.name == name })
	if i < 0 {
		t.Fatalf("there is no check %q", name)
	}
	return all[i]
}

// conforms runs the suite. Its sample has few random schedules, and only the cheapest of the exhaustive searches.
func conforms(t *testing.T, p *txnproto.Protocol) {
	search := suite.Choose(t, property.Search{Schedules: 120, Seed: 1, OnlyRandom: true}, property.DefaultSearch)
	checks := explorerOf(p, search).checks()
	if search.OnlyRandom {
		cheap := []string{propertyRelease, propertyStarvation, propertyCosts}
		for _, c := range explorerOf(p, quickEffort).checks() {
			if slices.Contains(cheap, c.property) || strings.HasSuffix(c.name, ", 1 shards") {
				checks = append(checks, c)
			}
		}
	}
	if text := runChecks(t, p, checks); text != "" {
		t.Error(text)
	}
}

func TestEveryProtocolConforms(t *testing.T) { eachVariant(t, conforms) }

// TestWholeSuitePasses has the searches that the sample of TestEveryProtocolConforms leaves out.
func TestWholeSuitePasses(t *testing.T) {
	t.Run("2pl", func(t *testing.T) { Hold(t, txnproto.MustProtocol("2pl"), quickEffort) })
	// Its read skew takes a write that sees more than the reads before it: no textbook's programs.
	t.Run("innodb", func(t *testing.T) { Hold(t, txnproto.MustProtocol("innodb"), quickEffort) })
	t.Run("innodb with snapshot isolation", func(t *testing.T) {
		Hold(t, With(txnproto.MustProtocol("innodb"), "innodb_snapshot_isolation", "true", "write skew", "phantom"), quickEffort)
	})
}

// TestBrokenProtocolsDoNotConform: the suite can fail.
func TestBrokenProtocolsDoNotConform(t *testing.T) {
	for _, name := range broken.Names() {
		t.Run(name, func(t *testing.T) {
			if explorerOf(txnproto.MustProtocol(name), quickEffort).passes() {
				t.Error("it passes")
			}
		})
	}
}
