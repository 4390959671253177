package policies

import (
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/userbug"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/policy"
)

// arrivals is a backlog whose n-th request has the n-th class. The classes 1 and 2 are equally urgent.
type arrivals struct {
	q       *Queue
	classes []txnproto.ClassID
	drawn   int
	now     event.Time
	wakes   int
}

func (a *arrivals) Now() event.Time   { return a.now }
func (a *arrivals) WakeAt(event.Time) { a.wakes++ }
func (a *arrivals) Undrawn() int      { return len(a.classes) - a.drawn }

func (a *arrivals) Draw() {
	class := a.classes[a.drawn]
	a.drawn++
	a.q.Push(&Entry{Request: policy.Request{ID: txnproto.RequestID(a.drawn), Class: class, Priority: txnproto.Priority(min(class, 1)), Queued: event.Time(a.drawn)}})
}

func newArrivals(order string) *arrivals {
	a := &arrivals{classes: []txnproto.ClassID{0, 2, 0, 1, 2}}
	a.q = New(Selection{Admission: order}, 1, []string{"a", "b", "c"}).NewQueue("q", a)
	return a
}

func TestOrders(t *testing.T) {
	for order, want := range map[string][]txnproto.RequestID{"fifo": {1, 2, 3, 4, 5}, "lifo": {5, 4, 3, 2, 1}, "priority": {2, 4, 5, 1, 3}} {
		a := newArrivals(order)
		var got []txnproto.RequestID
		var admitted []*Entry
		for e := a.q.Admit(); e != nil; e = a.q.Admit() {
			got, admitted = append(got, e.ID), append(admitted, e)
			if order == "fifo" && a.drawn != len(got) {
				t.Errorf("%d programs were drawn for %d admissions", a.drawn, len(got))
			}
		}
		if !slices.Equal(got, want) || a.q.set.Reordered != (order != "fifo") {
			t.Errorf("%s: got %v and %+v, want %v", order, got, a.q.set.Stats, want)
		}
		for i, e := range admitted {
			if !a.q.Remove(e) || a.q.Remove(e) || a.q.Running() != 4-i || slices.Contains(view{a.q}.Running(), &e.Request) {
				t.Errorf("%s: request %d was not removed once", order, e.ID)
			}
		}
	}
}

type nextFunc func(policy.Queue) *policy.Request

func (f nextFunc) Next(q policy.Queue) *policy.Request { return f(q) }

func TestOneWakeUpIsPending(t *testing.T) {
	a := newArrivals("fifo")
	for _, d := range []time.Duration{5, 5, 9, 3} {
		view{a.q}.WakeAfter(d)
	}
	if a.wakes != 2 {
		t.Errorf("%d timers were set, want those for 5 and 3", a.wakes)
	}
}

type negativeBackoff struct{}

func (negativeBackoff) Backoff(*policy.Ended) (time.Duration, bool) { return -1, true }

func TestBadAnswersAreTheUsersBugs(t *testing.T) {
	admitWith := func(next nextFunc) func(*arrivals) {
		return func(a *arrivals) {
			a.q.Admit()
			a.q.policy = next
			for ; a.now <= maxWakeUps; a.now++ {
				a.q.Admit()
			}
		}
	}
	for want, provoke := range map[string]func(*arrivals){
		"request 2, which is a copy":                  admitWith(func(q policy.Queue) *policy.Request { return new(*q.First()) }),
		"request 1, which is a copy or does not wait": admitWith(func(q policy.Queue) *policy.Request { return q.Running()[0] }),
		"without starting a request":                  admitWith(func(q policy.Queue) *policy.Request { q.WakeAfter(0); return nil }),
		"Backoff returned -1ns": func(a *arrivals) {
			a.q.set.retry = negativeBackoff{}
			a.q.set.Backoff(&policy.Ended{})
		},
	} {
		func() {
			defer func() {
				if bug, _ := recover().(*userbug.Error); bug == nil || !strings.Contains(bug.Text, want) {
					t.Errorf("got %v, want %q", bug, want)
				}
			}()
			provoke(newArrivals("fifo"))
		}()
	}
}
