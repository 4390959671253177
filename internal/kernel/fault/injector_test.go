package fault

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
)

// world records what an injector does. Node s leads shard s until a test changes that.
type world struct {
	loop       *event.Loop
	conditions *Conditions
	in         *Injector
	shape      Shape
	leaders    []int
	calls      []string

	serviceLeader int // a site; 0 if no service is elected
}

func (w *world) call(what string, id int) {
	w.calls = append(w.calls, fmt.Sprintf("%v %s %d", time.Duration(w.loop.Now()), what, id))
}

func (w *world) Leader(shard int) int             { return w.leaders[shard] }
func (w *world) Replica(shard, i int) int         { return (shard + i) % w.shape.Nodes }
func (w *world) ServiceLeader(string) (int, bool) { return w.serviceLeader, w.serviceLeader > 0 }
func (w *world) Crash(n int)                      { w.call("crash", n) }
func (w *world) Restart(n int)                    { w.call("restart", n) }
func (w *world) SlowDisk(n int, factor float64)   { w.call(fmt.Sprintf("disk×%v", factor), n) }
func (w *world) Kill(c int)                       { w.call("kill", c) }
func (w *world) Revive(c int)                     { w.call("revive", c) }

func inject(t *testing.T, s Shape, plan string) *world {
	t.Helper()
	w := &world{loop: event.New(), shape: s, leaders: []int{0, 1}}
	w.conditions = NewConditions(w.loop, 1, s.Nodes)
	w.conditions.OnKill(func(n int) { w.call("reset", n) })
	var err error
	w.in, err = Inject(mustParse(t, plan), Config{Loop: w.loop, Conditions: w.conditions, Shape: s, ClientSites: 1, Cluster: w, Clients: w})
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func (w *world) runTo(at time.Duration) {
	w.loop.At(event.Time(at), w.loop.Handle("test", func(uint64) {}), 0)
	w.loop.RunEvents(1<<30, event.Time(at))
}

// lostLinks lists the links that drop a message: nodes by number, c for the clients, and o for the oracle.
func (w *world) lostLinks() string {
	sites := "1234567"[:w.shape.Nodes] + "co"
	var lost []string
	for from := range sites {
		for to := range sites {
			if w.conditions.Transmit(netsim.Site(from), netsim.Site(to)).Lost {
				lost = append(lost, sites[from:from+1]+sites[to:to+1])
			}
		}
	}
	return strings.Join(lost, " ")
}

func TestLinksOfTargets(t *testing.T) {
	for _, c := range []struct {
		nodes               int
		what, targets, lost string
	}{
		{3, "partition:leader0", "n1", "12 13 1c 21 31 c1"},
		{3, "partition:leader1/nodes", "n2/n1+n3", "12 21 23 32"},
		{3, "partition:n1+n2", "n1+n2", "13 1c 23 2c 31 32 c1 c2"},
		{3, "partition:clients", "clients", "1c 2c 3c c1 c2 c3"},
		{3, "partition:leader0/n1+n2", "n1/n2", "12 21"},
		{3, "one-way:nodes/n1", "n2+n3/n1", "21 31"},
		{3, "partition:nodes/nodes", "nodes/nodes", "12 13 21 23 31 32"},
		{3, "one-way:follower0", "n2", "21 23 2c"},
		{3, "one-way:clients/leader0", "clients/n1", "c1"},
		{3, "bridge:n2", "n2", "13 31"},
		{5, "bridge:n1", "n1", "24 25 34 35 42 43 52 53"},
		{3, "loss=1:n3", "n3", "13 23 31 32 3c c3"},
		{3, "loss=1:nodes/nodes", "nodes/nodes", "12 13 21 23 31 32"},
		{2, "loss=1:all", "all", "12 1c 21 2c c1 c2"},
	} {
		w := inject(t, Shape{Nodes: c.nodes, Shards: 2, Replicas: 2, Clients: 1}, c.what+"@1s+1s")
		w.runTo(time.Second)
		if lost, targets := w.lostLinks(), w.in.Log()[0].Targets; lost != c.lost || targets != c.targets {
			t.Errorf("%s: %s loses %q, want %s to lose %q", c.what, targets, lost, c.targets, c.lost)
		}
		if w.runTo(2 * time.Second); w.lostLinks() != "" {
			t.Errorf("%s: %s after healing", c.what, w.lostLinks())
		}
	}
}

// A link that two rules covered would lose more than the fault's probability.
func TestOverlappingSidesCoverEachLinkOnce(t *testing.T) {
	a, b := []bool{true, true, true, false, false, false}, []bool{false, true, true, true, true, false}
	links := bothWays(LinkFault{}, a, b)
	for from := range a {
		for to := range a {
			got, want := 0, 0
			for _, l := range links {
				if l.covers(netsim.Site(from), netsim.Site(to)) {
					got++
				}
			}
			if a[from] && b[to] || b[from] && a[to] {
				want = 1
			}
			if got != want {
				t.Errorf("%d to %d is covered %d times, want %d", from, to, got, want)
			}
		}
	}
}

func TestOverlappingFaults(t *testing.T) {
	for plan, want := range map[string]string{
		"crash:n1@1s+2s,crash:leader0+n2@2s+2s":          "1s crash 0, 2s crash 1, 4s restart 0, 4s restart 1",
		"crash:n1@2s+1s,crash:n1@1s+1s":                  "1s crash 0, 2s restart 0, 2s crash 0, 3s restart 0",
		"crash:n1@1s,crash:n1@2s+1s":                     "1s crash 0",
		"kill:n1@1s+2s,kill:n1@2s+2s":                    "1s crash 0, 1s reset 0, 4s restart 0",
		"crash:n1@1s+2s,kill:n1@2s+2s":                   "1s crash 0, 4s restart 0",
		"crash:follower0@1s,crash:follower0@2s":          "1s crash 1, 2s crash 2",
		"slow-disk=3:n1@1s+2s,slow-disk=5000:n1@2s+2s":   "1s disk×3 0, 2s disk×10000 0, 3s disk×5000 0, 4s disk×1 0",
		"client-death:c1@1s+2s,client-death:c1+c2@2s+2s": "1s kill 1, 2s kill 2, 4s revive 1, 4s revive 2",
	} {
		w := inject(t, threeNodes, plan)
		w.runTo(time.Minute)
		if got := strings.Join(w.calls, ", "); got != want {
			t.Errorf("%s:\ngot  %s\nwant %s", plan, got, want)
		}
	}
}

func TestOnlyALiveHostRefuses(t *testing.T) {
	w := inject(t, threeNodes, "kill:n1@1s+3s,crash:n1@2s+1s,kill:n2@1s")
	for i, want := range []bool{false, true, false, true, false} {
		w.runTo(time.Duration(i)*time.Second + time.Millisecond)
		if got := w.conditions.Refuses(0); got != want {
			t.Errorf("after %d s: refuses %v, want %v", i, got, want)
		}
	}
	if w.in.Stop(); !w.conditions.Refuses(1) {
		t.Error("a kill without a duration has healed")
	}
}

func TestStopHealsAllButPermanentCrashes(t *testing.T) {
	w := inject(t, threeNodes, "crash:n1@1s,crash:n2@1s+1h,pause:n3@1s,clock-jump=-1s:n3@1s,partition:n3@1s,crash:n3@3s")
	w.runTo(2 * time.Second)
	if !w.conditions.Paused(2) || w.conditions.ClockOffset(2) != -time.Second {
		t.Error("n3 is not paused with its clock behind")
	}
	w.in.Stop()
	w.runTo(2 * time.Hour)
	if want := []string{"1s crash 0", "1s crash 1", "2s restart 1"}; !slices.Equal(w.calls, want) {
		t.Errorf("got %q, want %q", w.calls, want)
	}
	if w.conditions.Paused(2) || w.conditions.ClockOffset(2) != 0 || w.lostLinks() != "" {
		t.Error("n3 has not healed")
	}
	if active, late := w.in.Active().String(), w.in.NotStarted().String(); active != "crash:n1@1s" || late != "crash:n3@3s" {
		t.Errorf("active: %s; not started: %s", active, late)
	}
}

func TestLog(t *testing.T) {
	w := inject(t, threeNodes, "crash:leader0@3s,pause:leader0@1s+3s,partition:leader0/leader1@2s+1s")
	w.runTo(time.Second)
	w.leaders[0] = 1
	w.runTo(5 * time.Second)
	var got []string
	for _, r := range w.in.Log() {
		got = append(got, fmt.Sprintf("%s %s %v-%v healed=%v void=%v", r.Fault.Kind.Name, r.Targets, r.Start, r.End, r.Healed, r.NoEffect))
	}
	want := []string{"pause n1 1s-4s healed=true void=false", "partition n2 2s-3s healed=true void=true", "crash n2 3s-5s healed=false void=false"}
	if !slices.Equal(got, want) || w.conditions.Paused(0) {
		t.Errorf("got %q, want %q, and n1 resumed", got, want)
	}
}

func TestLargestSetback(t *testing.T) {
	for plan, want := range map[string]time.Duration{
		"clock-jump=-3ms:n2@1s":                                      3 * time.Millisecond,
		"clock-jump=3ms:n2@1s":                                       0,
		"clock-jump=3ms:n2@1s+1s,clock-jump=-4ms:n2@2500ms":          7 * time.Millisecond,
		"clock-jump=3ms:n2@1s+1s,clock-jump=-4ms:n2@4s":              4 * time.Millisecond,
		"clock-jump=-3ms:n1@1s,clock-jump=-4ms:n2@1s,delay:n2@1s+1s": 4 * time.Millisecond,
	} {
		w := inject(t, threeNodes, plan)
		w.runTo(time.Minute)
		if node, got := LargestSetback(w.in.Log(), time.Second); got != want || got > 0 && node != 1 {
			t.Errorf("%s: %v at node %d, want %v at node 1", plan, got, node, want)
		}
	}
}
