//go:build long

package history

import "testing"

func TestOnlineAgreesOnManyHistories(t *testing.T) { compareOnline(t, 1000, 3000) }
