//go:build slow

package stepwise

import "testing"

func TestMoreTracesExplainTheirWaits(t *testing.T) { checkRandomTraces(t, 10) }
