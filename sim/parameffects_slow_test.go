//go:build slow

package sim_test

import "testing"

func TestNoParameterIsIgnoredSilently(t *testing.T) { testParams(t, 1) }
