package sqlite

import (
	"testing"

	"github.com/cockroachdb/datadriven"

	_ "interleave/internal/testutil/ballast"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
)

// The scenarios in testdata, each told in its file.
func TestScripts(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) { controltest.Script(t, path) })
}

func TestConformance(t *testing.T) {
	conformance.Run(t, "sqlite")
	p := txnproto.MustProtocol("sqlite")
	t.Run("wal", func(t *testing.T) { conformance.Hold(t, conformance.With(p, "journal_mode", "wal")) })
	t.Run("immediate", func(t *testing.T) { conformance.Hold(t, conformance.With(p, "transaction", "immediate")) })
	t.Run("patient", func(t *testing.T) { conformance.Hold(t, conformance.With(p, "busy_timeout", "100ms")) })
}
