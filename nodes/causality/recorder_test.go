package causality

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
)

// A server answers at the next tick of a timer that the request has not set, and pings a peer at every tick:
//
//	25 request sent, 26 received; 30 tick: reply and ping; 31 reply received; 40, 50, … tick: ping
func TestPeriodicTask(t *testing.T) {
	client, server, peer := Lane{Client, "client", 0}, Lane{Service, "server", 1}, Lane{Service, "peer", 2}
	loop := event.New()
	r := NewRecorder(loop, nil)
	after := func(d time.Duration, handler string, f func()) {
		loop.After(d, loop.Handle(handler, func(uint64) { f() }), 0)
	}
	send := func(from, to Lane, name string, named bool, f func()) {
		r.Send(from, to, name, 0, named)
		after(1, "arrive", f)
	}
	waiting := false
	var tick func()
	tick = func() {
		if waiting {
			waiting = false
			send(server, client, "reply", true, r.Reply)
		}
		send(server, peer, "ping", false, func() {})
		after(10, "tick", tick)
	}
	after(0, "tick", tick)
	after(25, "start", func() {
		r.Start(client)
		send(client, server, "request", true, func() { waiting = true })
	})
	loop.RunUntil(100)

	var got []string
	for _, s := range r.Trace().Steps {
		got = append(got, fmt.Sprintf("%s at %s %d-%d %v", s.Name, s.To.Name, s.Start, s.End, s.Critical))
	}
	want := []string{"request at server 0-1 true", "timer at server 1-5 true", "reply at client 5-6 true", "ping at peer 5-6 false"}
	if !slices.Equal(got, want) {
		t.Errorf("steps are %q, want %q", got, want)
	}
}

// The handlers' names are misleading on purpose: only their kinds may count.
func TestStepsFollowEventKinds(t *testing.T) {
	loop := event.New()
	r := NewRecorder(loop, nil)
	chain := []event.Kind{event.KindCPU, event.KindTimer, event.KindTimer, event.KindBackoff, event.KindDataDisk, event.KindLogSync}
	var next func(uint64)
	next = func(i uint64) {
		if i == 0 {
			r.Start(Lane{Service, "server", 0})
		}
		if int(i) == len(chain) {
			r.Reply()
			return
		}
		loop.After(1, loop.HandleKind("node.served", chain[i], next), i+1)
	}
	loop.After(0, loop.Handle("start", next), 0)
	loop.Run()

	var got []Kind
	for _, s := range r.Trace().Steps {
		if s.Critical {
			got = append(got, s.Kind)
		}
	}
	// The two ticks of the timer are one critical wait, and the backoff is another.
	if want := []Kind{CPU, Wait, Wait, DataDisk, LogWrite}; !slices.Equal(got, want) {
		t.Errorf("kinds are %v, want %v", got, want)
	}
}
