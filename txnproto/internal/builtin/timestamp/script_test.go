package timestamp

import (
	"testing"

	"github.com/cockroachdb/datadriven"

	"interleave/txnproto/controltest"
)

// TestScripts runs the scenarios in testdata.
func TestScripts(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) { controltest.Script(t, path) })
}
