//go:build slow

package stepwise

import "testing"

func TestSystemsOnMoreRandomSchedules(t *testing.T) { checkRandomSchedules(t, 2, 150) }
