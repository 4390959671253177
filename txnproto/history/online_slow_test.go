//go:build slow

package history

import (
	"testing"
)

func TestOnlineAgreesWithWholeHistory(t *testing.T) { compareOnline(t, 0, 600) }
