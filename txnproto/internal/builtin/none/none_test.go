package none

import (
	"testing"

	_ "interleave/internal/testutil/ballast"
	"interleave/txnproto/conformance"
)

func TestConformance(t *testing.T) { conformance.Run(t, "none") }
