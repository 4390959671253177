package lockmgr

import "testing"

func TestLockText(t *testing.T) {
	for l, want := range map[Lock]string{ // order: each stands for itself
		{}: "-", {Row: X}: "X", {Gap: IX}: "gap:IX", {Row: S, Gap: S}: "S+gap:S",
	} {
		if l.String() != want {
			t.Errorf("%v, want %s", l, want)
		}
	}
}
