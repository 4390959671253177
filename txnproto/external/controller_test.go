package external

import (
	"strings"
	"testing"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/controltest"
)

func (s scripted) play(shards int, commands ...string) (last string, d *controltest.Driver) {
	c := controltest.Config{Protocol: s.protocol(), Shards: shards, Keys: 8, Present: []txnproto.Key{0, 1, 2, 3}}
	stands, d := controltest.Play(c, commands)
	return stands[len(stands)-1], d
}

func TestCalls(t *testing.T) {
	for _, c := range []struct {
		name, declarations string
		rules, commands    []string
		stands, requests   string
	}{
		{
			name: "an undeclared prepare is granted", commands: []string{"t1 read 1", "t1 update 2", "t1 commit"},
			stands: "t1 committed", requests: "begin 1 1 1 1; access 1 read 1; access 1 update 2; finish 1 committed 0 2",
		},
		{
			name: "optional methods", declarations: "method prepare; method scan; method recover",
			commands: []string{"t1 scan 1 4", "t1 rmw 2", "t1 prepare", "lead 1"},
			stands:   "t1 committed", requests: "scan 1 1 4; access 1 rmw 2; prepare 1 2; begin 1 1 1 1; recover 1 2",
		},
		{
			name: "the end of any blocker repeats a request", rules: []string{"access 3 => wait 1 2 2", "access 3 => wait 1"},
			commands: []string{"t1 read 1", "t2 read 1", "t3 update 1", "t2 abort"},
			stands:   "t3 waits", requests: "access 3 update 1; finish 2 aborted 0; access 3 update 1",
		},
		{
			name: "the end of another does not", rules: []string{"access 3 => wait 1"},
			commands: []string{"t1 read 1", "t2 read 2", "t3 update 1", "t2 commit"},
			stands:   "t3 waits", requests: "access 3 update 1; finish 2 committed 0",
		},
		{
			name: "waiters are asked in their order", rules: []string{"access 3 => wait 1", "access 2 => wait 1", "access 2 => abort no-wait"},
			commands: []string{"t1 read 1", "t2 begin", "t3 update 1", "t2 update 1", "t1 commit"},
			stands:   "t1 committed, t2 no-wait, t3 ready", requests: "finish 1 committed 0; access 3 update 1; access 2 update 1; finish 2 aborted 0",
		},
		{
			name: "a timer wakes a waiter", rules: []string{"access 1 => after 7 1000; after 8 500; cancel 8; wait", "timer 7 => wake 1; ok"},
			commands: []string{"t1 read 1", "wait 1ms"},
			stands:   "t1 ready", requests: "access 1 read 1; timer 7; access 1 read 1",
		},
		{
			name: "wound-wait", rules: []string{"access 1 => kill 2 wounded", "1 => wait 2"},
			commands: []string{"t1 begin", "t2 update 1", "t1 update 1"},
			stands:   "t1 ready, t2 wounded", requests: "access 1 update 1; 1; finish 2 aborted 0 1; access 1 update 1",
		},
		{
			name: "a prepared transaction survives", rules: []string{"access 1 => kill 2 wounded", "0 => wait 2"},
			commands: []string{"t1 begin", "t2 update 1", "t2 prepare", "t1 update 1"},
			stands:   "t1 waits, t2 committed", requests: "access 1 update 1; 0",
		},
		{
			name: "a victim that is being asked", rules: []string{"access 2 => kill 2 deadlock", "1 => wait 1"},
			commands: []string{"t1 update 1", "t2 update 1"},
			stands:   "t1 ready, t2 deadlock", requests: "access 2 update 1; 1; finish 2 aborted 0",
		},
		{
			name:     "a woken waiter kills the transaction that woke it",
			rules:    []string{"access 1 => wait", "access 2 => wake 1; granted", "access 1 => kill 2 wounded", "1 => granted"},
			commands: []string{"t1 update 1", "t2 update 2"},
			stands:   "t1 ready, t2 wounded", requests: "access 1 update 1; 1; finish 2 aborted 0 2",
		},
		{
			name: "an abort releases a duplicate insert", commands: []string{"t1 update 2", "t1 insert 1"},
			stands: "t1 constraint", requests: "access 1 insert 1; finish 1 aborted 0 2 1",
		},
		{
			name: "an own reason", declarations: "reason too-old it has expired", rules: []string{"access => abort too-old"},
			commands: []string{"t1 read 1"}, stands: "t1 too-old", requests: "finish 1 aborted 0",
		},
		{
			name: "the version of a key", rules: []string{"access 2 => version 1", "1 => oldest", "2 => granted"},
			commands: []string{"t1 update 1", "t1 commit", "t2 read 1"},
			stands:   "t2 ready", requests: "access 2 read 1; 1; 2",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := load(t, c.declarations, c.rules...)
			if stands, _ := s.play(1, c.commands...); !strings.HasSuffix(stands, c.stands) {
				t.Errorf("got %q, want it to end in %q", stands, c.stands)
			}
			if got := s.requests(); !strings.HasSuffix(got, c.requests) {
				t.Errorf("the requests are %q, want them to end in %q", got, c.requests)
			}
		})
	}
}

func TestMessages(t *testing.T) {
	s := load(t, "method receive; method reset", "access => send 0 18446744073709551615 5; granted")
	s.play(2, "t1 read 1", "wait 1ms", "lead 2")
	if got, want := s.requests(), "receive 1 18446744073709551615 5; reset 1"; !strings.HasSuffix(got, want) {
		t.Errorf("the requests are %q, want them to end in %q", got, want)
	}
}

func TestReadsSeeTheirSnapshot(t *testing.T) {
	for declaration, want := range map[string]txnproto.Version{"versions by-start": 0, "versions by-commit": 0, "versions latest": 1} {
		_, d := load(t, declaration).play(1, "t1 begin", "t2 update 1", "t2 commit", "t1 read 1", "t1 commit")
		if got := d.History[1].Reads[0].Version; got != want {
			t.Errorf("%s: the older transaction has read version %d, want %d", declaration, got, want)
		}
	}
}

func TestCosts(t *testing.T) {
	for _, c := range []struct {
		declarations string
		rules        []string
		want         txnproto.Work
	}{
		{"", nil, txnproto.Work{Checks: 3}},
		{"method prepare", nil, txnproto.Work{Checks: 3 + 2}},                                         // T1 validates two operations.
		{"", []string{"access 2 => wait 1"}, txnproto.Work{Checks: 3, Steps: 1}},                      // The repetition is free.
		{"", []string{"access 2 => work 4 5; work 1 1; granted"}, txnproto.Work{Checks: 7, Steps: 6}}, // It replaces one check.
		{"", []string{"access => work 0 0; granted AGAIN"}, txnproto.Work{Checks: 3}},                 // No operation is free.
	} {
		_, d := load(t, c.declarations, c.rules...).play(1, "t1 read 1", "t1 update 2", "t2 update 1", "t1 commit")
		if got := d.Shards[0].Stats().Work; got != c.want {
			t.Errorf("%q %q: the work is %+v, want %+v", c.declarations, c.rules, got, c.want)
		}
	}
}

func TestBadReplies(t *testing.T) {
	for reply, want := range map[string]string{
		"hello":                        `it wrote "hello" to standard output`,
		"HUGE":                         "a line of more than 1048576 bytes",
		"EXIT":                         "exit status 3: the program has ended without a reply",
		"error KeyError; at line 7":    "\n  KeyError\n  at line 7",
		"ok":                           "want granted, wait or abort",
		"granted 1":                    "has too many words",
		"wait 2":                       "T2 waits for itself",
		"wait 1":                       "T2 waits for T1, which has finished",
		"wait T1":                      "want integers",
		"abort because":                `the abort reason "because" is not allowed: want one of`,
		"abort constraint":             `"constraint" is not allowed`,
		"after 1 -5; granted":          "want integers",
		"after 1 5; after 1 5; ok":     "timer 1 is set already",
		"after 1 9223372036854775808":  "want a delay from 0 to 1000 hours",
		"send 0 1; granted":            "shard 0 sends to shard 0",
		"work 18446744073709551615 0;": "want at most",
	} {
		t.Run(reply, func(t *testing.T) {
			s := load(t, "", "access 2 => "+reply)
			bug := bugOf(t, func() { s.play(1, "t1 update 1", "t1 commit", "t2 update 1") })
			if !strings.HasPrefix(bug.Text, s.Path+": access(T2, update 1) failed:") || !strings.Contains(bug.Text, want) || len(bug.Text) > 600 {
				t.Errorf("got %q, want a short message with the call and %q", bug.Text, want)
			}
			if stands, _ := s.play(1, "t1 read 1", "t1 commit"); stands != "t1 committed" {
				t.Errorf("the next run got %q from its new child", stands)
			}
		})
	}
}

func TestMissingMethods(t *testing.T) {
	for want, commands := range map[string][]string{"method scan": {"t1 scan 1 3"}, "method recover": {"t1 update 1", "t1 prepare", "lead 1"}} {
		s := load(t, "")
		if bug := bugOf(t, func() { s.play(1, commands...) }); !strings.Contains(bug.Text, want) {
			t.Errorf("got %q, want %q", bug.Text, want)
		}
	}
}

// A quarter of the limit is 1,000 bytes. A timer takes 256 of them, and a message 8 more for each number.
func TestPendingEventsCountAsMemory(t *testing.T) {
	const timers = "after 1 5; after 2 5; after 3 5"
	for reply, exceeds := range map[string]bool{
		timers:                              false,
		timers + "; after 4 5":              true,
		timers + "; cancel 3; after 4 5":    false,
		"send 0" + strings.Repeat(" 1", 93): false,
		"send 0" + strings.Repeat(" 1", 94): true,
		"send 0; " + timers:                 true,
	} {
		s := load(t, "method receive", "access => "+reply+"; granted")
		s.MaxMemory = 1 << 50 // The child itself needs more than 4,000 bytes.
		s.stop()
		if err := s.ensureChild(); err != nil || s.child.maxMemory != s.MaxMemory {
			t.Fatalf("the child has a limit of %v (%v), want that of its program", s.child.maxMemory, err)
		}
		s.child.maxMemory = 4000
		if play := func() { s.play(2, "t1 read 1") }; !exceeds {
			play()
		} else if bug := bugOf(t, play); !bug.Hang || !strings.Contains(bug.Text, "pending messages and timers") {
			t.Errorf("%s: got %+v, want the limit of memory", reply, bug)
		}
	}
}

func TestEndlessCall(t *testing.T) {
	s := load(t, "", "access 1 read 7 => HANG") // The probe of Load reads another key, or it would never end.
	s.play(1, "t1 read 1")
	c := s.child
	const allowed = int(callLimit / tickEvery)
	for range allowed + 2 {
		ticks <- time.Time{}
	}
	if c.timedOut.Load() {
		t.Fatal("the time between two calls counts")
	}
	sent := make(chan int)
	go func() {
		for !strings.Contains(s.log(), "read 7") {
			time.Sleep(time.Millisecond)
		}
		n := 0
		for ; !c.timedOut.Load(); n++ {
			ticks <- time.Time{}
		}
		sent <- n
	}()
	if bug := bugOf(t, func() { s.play(1, "t1 read 7") }); !bug.Hang || !strings.Contains(bug.Text, "has not replied for 10s") {
		t.Errorf("got %+v, want a hang", bug)
	}
	if n := <-sent; n < allowed-1 { // The last of the earlier ticks may count too.
		t.Errorf("the call has ended after %d ticks, want %d", n, allowed)
	}
}
