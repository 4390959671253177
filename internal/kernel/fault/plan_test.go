package fault

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"interleave/internal/kernel/rng"
)

var threeNodes = Shape{Nodes: 3, Shards: 2, Replicas: 3, Clients: 4, OpenLoop: true}

func mustParse(t *testing.T, text string) Plan {
	t.Helper()
	plan, err := Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

func TestParse(t *testing.T) {
	got := mustParse(t, "clock-jump=-5ms:n2+leader1@1s+2s,loss=0.25:follower0/clients@0s")
	want := Plan{
		{Kind: ClockJump, Value: -5e6, A: Side{{Role: RoleNode, Index: 1}, {Role: RoleLeader, Index: 1}}, At: time.Second, Duration: 2 * time.Second},
		{Kind: got[1].Kind, Value: 0.25, A: Side{{Role: RoleFollower, Index: 0}}, B: Side{{Role: RoleClients}}},
	}
	if !reflect.DeepEqual(got, want) || got[1].Kind.Name != "loss" {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestCanonicalForm(t *testing.T) {
	for text, want := range map[string]string{
		" None ":                             "none",
		"Crash:N1@1000ms + 90s":              "crash:n1@1s+1m30s",
		"loss:all@0, delay:n1/n2@1s":         "loss=0.1:all@0s,delay=50ms:n1/n2@1s",
		"duplicate=5%:nodes@1s":              "duplicate=0.05:nodes@1s",
		"slow-disk=2.5x:nodes@1s":            "slow-disk=2.5:nodes@1s",
		"clock-jump=+1500us:follower1@1s+1s": "clock-jump=1.5ms:follower1@1s+1s",
		"client-death:c0+c3@1s":              "client-death:c0+c3@1s",
	} {
		if got := mustParse(t, text).String(); got != want {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
}

func TestParseErrors(t *testing.T) {
	for text, want := range map[string]string{
		"":                           "has an empty fault",
		"crash:n1@1s,":               "has an empty fault",
		"none,crash:n1@1s":           "to compare plans, repeat --fault",
		"crash:n1@1s,partiton:n1@1s": `"partiton:n1@1s": kind "partiton" is unknown (did you mean "partition"?)`,
		"non":                        `did you mean "none"?`,
		"n1@1s":                      `kind "n1" is unknown: want KIND`,
		"pause":                      "the target is missing: want pause:TARGET@TIME[+DURATION]",
		"pause:n1":                   "the start time is missing",
		"crash=1:n1@1s":              "crash takes no value",
		"loss=0:all@1s":              `value "0" is not allowed: want a probability from 0.000001 to 1`,
		"loss=1.5:all@1s":            `value "1.5" is not allowed`,
		"loss=NaN:all@1s":            `value "NaN" is not allowed`,
		"delay=-1ms:all@1s":          `value "-1ms" is not allowed`,
		"delay=5:all@1s":             "want a duration from 1µs to 1m",
		"clock-jump=--1s:n1@1s":      "positive or negative",
		"slow-disk=0.5:n1@1s":        "want a factor from 1.1 to 10000",
		"crash:leader@1s":            `target "leader" is unknown (did you mean "leader0"?)`,
		"crash:folower1@1s":          `did you mean "follower1"?`,
		"crash:n99999999999@1s":      "is unknown",
		"crash:n0@1s":                "nodes are numbered from n1",
		"crash:n1+n1@1s":             "target n1 is repeated",
		"crash:clients@1s":           "crash cannot target clients",
		"crash:n1/n2@1s":             "crash cannot target n1/n2",
		"partition:n1/n2/n3@1s":      "partition cannot target n1/n2/n3",
		"partition:n1/@1s":           `target "" is unknown`,
		"partition:c1@1s":            "partition cannot target c1",
		"bridge:n1+n2@1s":            "want one node",
		"bridge:nodes@1s":            "want one node",
		"client-death:n1@1s":         "client-death cannot target n1",
		"crash:n1@-1s":               `start time "-1s" is not allowed`,
		"crash:n1@1":                 `start time "1" is not allowed`,
		"crash:n1@1001h":             "from 0s to 1000h",
		"crash:n1@1s+0s":             `duration "0s" is not allowed`,
		"partition:leader0@1s 2s":    "in a link, write + as %2B",
		"partition:n1 n2@1s":         "in a link, write + as %2B",
		strings.Repeat("loss:all@0,", maxTerms) + "loss:all@0": "too many faults",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40q: got %v, want %s", text, err, want)
		}
	}
}

func TestCheck(t *testing.T) {
	one, two := Shape{Nodes: 1, Shards: 1, Replicas: 1, Clients: 1}, Shape{Nodes: 2, Shards: 1, Replicas: 2, Clients: 1}
	for _, c := range []struct {
		shape      Shape
		what, want string
	}{
		{threeNodes, "crash:n4", "there is no node n4: want n1 to n3"},
		{threeNodes, "partition:n1/leader2", "there is no shard 2"},
		{threeNodes, "client-death:c4", "there is no client c4: want c0 to c3"},
		{Shape{Nodes: 1, Services: []string{Oracle}}, "kill:service=oracle", "want a node, or the kind crash"},
		{one, "pause:follower0", "has no follower"},
		{two, "bridge:n1", "at least 3 nodes"},
		{threeNodes, "partition:all", ""},
		{threeNodes, "partition:n1+n2+n3+clients", ""},
		{threeNodes, "one-way:nodes/leader0", ""},
		{threeNodes, "partition:leader0/leader0", "the same node"},
		{one, "partition:leader0/nodes", "the same node"},
		{threeNodes, "loss:n1/n1", "the same node"},
		{one, "delay:nodes/nodes", "the same node"},
		{threeNodes, "partition:leader0/nodes", ""},
		{threeNodes, "partition:leader0/leader1", ""},
		{threeNodes, "loss:nodes/nodes", ""},
		{one, "partition:nodes", ""},
		{one, "loss:all", ""},
	} {
		err := mustParse(t, c.what+"@1s").Check(c.shape)
		if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s in %v: got %v, want %q", c.what, c.shape, err, c.want)
		}
	}
}

func TestExamples(t *testing.T) {
	for _, k := range Kinds() {
		plan := mustParse(t, k.Example)
		if err := plan.Check(threeNodes); err != nil || plan[0].Kind != k || plan.String() != k.Example {
			t.Errorf("%s: %s is read as %v: %v", k.Name, k.Example, plan, err)
		}
	}
}

func TestTimesOfPlan(t *testing.T) {
	const s = time.Second
	plan := mustParse(t, "pause:n1@1s+2s,delay=1s:n2@2s+3s,crash:n3@20s")
	if plan.End() != 20*s || plan.Lag() != s {
		t.Errorf("end %v, lag %v; want 20s and 1s", plan.End(), plan.Lag())
	}
	for _, c := range []struct {
		now, healsIn time.Duration
		disrupted    bool
	}{{0, 0, false}, {s, 2 * s, true}, {2 * s, 3 * s, true}, {6 * s, 0, true}, {7 * s, 0, false}, {21 * s, 0, true}, {22 * s, 0, false}} {
		if in, disrupted := plan.HealsIn(c.now), plan.Disrupts(c.now, 2*s); in != c.healsIn || disrupted != c.disrupted {
			t.Errorf("got %v and %v, want %+v", in, disrupted, c)
		}
	}
}

func TestDraw(t *testing.T) {
	r := rng.Seed(1).Stream("test")
	for _, c := range []struct {
		shape  Shape
		bounds Bounds
		kinds  int
	}{
		{threeNodes, Bounds{3 * time.Second, 500 * time.Millisecond}, len(kinds)},
		{Shape{Nodes: 7, Shards: 9, Replicas: 5, Clients: 100, OpenLoop: true}, Bounds{time.Millisecond, time.Hour}, len(kinds)},
		{Shape{Nodes: 1, Shards: 1, Replicas: 1, Clients: 1}, Bounds{time.Second, 0}, len(kinds) - 3}, // no bridge, clock jump or surge
	} {
		seen := map[*Kind]bool{}
		for range 300 {
			plan := Draw(r, Kinds(), 8, c.shape, c.bounds)
			var jumps time.Duration
			for _, f := range plan {
				seen[f.Kind] = true
				if f.Kind == ClockJump {
					jumps += time.Duration(f.Value).Abs()
				}
				if f.Duration == 0 {
					t.Fatalf("%v never heals", f)
				}
			}
			if err := plan.Check(c.shape); err != nil || len(plan) != 8 || plan.End() > c.bounds.Horizon || jumps > 0 && jumps >= c.bounds.ClockJump {
				t.Fatalf("%v is outside %+v: %v", plan, c, err)
			}
			if again := mustParse(t, plan.String()); !reflect.DeepEqual(again, plan) || strings.Contains(plan.String(), "00000") {
				t.Fatalf("%v is read back as %v", plan, again)
			}
		}
		if len(seen) != c.kinds {
			t.Errorf("%+v: drew %d kinds", c, len(seen))
		}
	}
}

// FuzzParse checks that accepted plans survive printing, and that valid ones can be injected and healed.
func FuzzParse(f *testing.F) {
	for _, k := range Kinds() {
		f.Add(k.Example)
	}
	f.Add("none")
	f.Add("crash:n1+follower1@0s,loss=5%:leader0+clients/all@1ms+1h, pause:nodes@1s+1s")
	f.Fuzz(func(t *testing.T, text string) {
		plan, err := Parse(text)
		if err != nil {
			return
		}
		if again := mustParse(t, plan.String()); !reflect.DeepEqual(again, plan) {
			t.Fatalf("%v is read back as %v", plan, again)
		}
		if plan.Check(threeNodes) != nil {
			return
		}
		w := inject(t, threeNodes, text)
		w.runTo(plan.End())
		w.in.Stop()
		if len(w.in.Log()) != len(plan) || w.lostLinks() != "" {
			t.Fatalf("%v: log %v, links still cut: %s", plan, w.in.Log(), w.lostLinks())
		}
	})
}
