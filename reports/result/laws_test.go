package result

import (
	"testing"
	"time"
)

func TestClientsLaw(t *testing.T) {
	const window = 7 * time.Second
	for spent, want := range map[time.Duration]bool{11 * window: true, 10 * window: false, 11*window + time.Microsecond: false} {
		if l := ClientsLaw(11, window, spent); l.OK != want {
			t.Errorf("%+v", l)
		}
	}
}

func TestUtilisationLaw(t *testing.T) {
	const ms = time.Millisecond
	for work, want := range map[time.Duration]bool{100*ms - 1: false, 100 * ms: true, 100*ms + 1: false} {
		if l := UtilisationLaw(100*ms, work); l.OK != want {
			t.Errorf("%+v", l)
		}
	}
}
