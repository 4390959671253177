package collect

import (
	"fmt"
	"testing"
	"time"

	"interleave/internal/kernel/event"
)

// Each of three phases lasts a second, in which 10 clients commit 1,000 requests. A client's fair share is thus 100.
func TestPhaseShutsOutClientsThatWaitForMostOfIt(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		arrival, age time.Duration
		clients      int
		want         string
	}{
		{1250 * ms, 750 * ms, 4, "[0 4 0]"},
		{1000 * ms, 750 * ms, 4, "[0 4 0]"},
		{1251 * ms, 1400 * ms, 4, "[0 0 0]"},
		{500 * ms, 2500 * ms, 5, "[0 5 5]"},
		{0, 3000 * ms, 3, "[0 0 0]"},
	} {
		var list []Phase
		for i := range time.Duration(3) {
			list = append(list, Phase{Clients: 10, From: i * time.Second, To: (i + 1) * time.Second})
		}
		p := newPhases(list)
		p.began = event.Time(0).Add(300 * ms)
		for range c.clients {
			p.starved(&slowRequest{arrival: p.began.Add(c.arrival), age: c.age}, "long")
		}
		var got []uint64
		for i := range p.all {
			p.all[i].commits = 1000
			got = append(got, p.all[i].shutOut()["long"])
		}
		if fmt.Sprint(got) != c.want {
			t.Errorf("%d clients wait from %v for %v: got %v, want %s", c.clients, c.arrival, c.age, got, c.want)
		}
	}
}
