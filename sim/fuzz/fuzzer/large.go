package fuzzer

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/protofile"
	"interleave/internal/kernel/fault"
)

// Large cases find the bugs of thresholds, leaks and periodic clean-ups. Such a bug has only a few chances in a run, so these
// cases are not drawn, but designed to have transactions at risk at every moment. They differ only in their seeds.

// A largeShape is one large case.
type largeShape struct {
	shards, clients int
	percent         int    // of Space.Large, which is its number of requests
	classes         string // "scan" becomes "read" for a protocol without scans
	faults          bool
}

var largeShapes = []largeShape{
	// One controller sees all requests and about as many keys, so that its counters and tables grow as far as possible. The slow
	// transactions span hundreds of others, and need what a clean-up may have dropped. Blind writes close the cycles
	// that the validation of a read-modify-write would break.
	{shards: 1, clients: 64, percent: 85, classes: "reader:6:ops=1-2,read=1,keys=200;writer:4:ops=1-2,rmw=0.5,update=0.5,keys=200;" +
		"mixed:6:ops=2-4,read=0.3,scan=0.2,update=0.3,rmw=0.2,keys=200;cold:4:ops=4-6,read=0.3,update=0.7;" +
		"slow:1:ops=2-4,read=0.2,scan=0.4,update=0.4,keys=400,op-think=exp:20ms"},
	// Longer transactions of all operations form long queues and chains of waits across shards.
	{shards: 3, clients: 32, percent: 15, classes: contendedClasses},
	{shards: 3, clients: 32, percent: 15, classes: contendedClasses, faults: true},
}

const contendedClasses = "short:6:ops=1-3,read=0.4,scan=0.1,update=0.2,rmw=0.2,read-for-update=0.1,keys=100;" +
	"long:3:ops=4-8,read=0.6,update=0.3,insert=0.05,delete=0.05,keys=300;wide:0.1:ops=40,read=0.9,update=0.1,keys=2000"

const (
	// largeBackoff is so long that the clients of a correct protocol get out of each other's way. A livelock is then a bug.
	largeBackoff  = time.Second
	largeElection = 50 * time.Millisecond
	// bisections is the number of runs that look for the shortest failing prefix of a large case.
	bisections = 6
)

// LargeCases returns the number of distinct cases under Space.Large. Only the last has faults.
func (s Space) LargeCases() int {
	if s.FaultFree || !protofile.Recovers(s.Protocols[0]) {
		return len(largeShapes) - 1
	}
	return len(largeShapes)
}

func (s Space) largeCase(n int) (Case, error) {
	shape := largeShapes[(n-1)%s.LargeCases()]
	d := drawer{Space: s, random: s.Seed.Stream(fmt.Sprint("large case ", n)), election: largeElection}
	d.c = Case{settings: []setting{{"protocol", s.Protocols[0], true}}, seed: s.Seed, patience: recoveries, large: true}
	for _, name := range slices.Sorted(maps.Keys(s.Params)) {
		d.c = d.c.with(setting{"param", name + "=" + s.Params[name], true})
	}
	requests := max(1, s.Large*shape.percent/100)
	if !shape.faults {
		d.c = d.c.with(setting{"requests", strconv.Itoa(requests), true})
	}
	if err := d.rebuild(); err != nil {
		return Case{}, err
	}
	classes := shape.classes
	if !protofile.Scans(d.run.Protocol) {
		classes = withoutScans.Replace(classes)
	}
	clients := min(shape.clients, cmp.Or(s.MaxClients, shape.clients))
	// A system keeps its own value of a setting that it refuses.
	for _, x := range [][2]string{
		{"distribution", "uniform"},
		{"keys", "50000"},
		{"classes", classes},
		{"workload-param", "scan-length-max=8"},
		{"clients", strconv.Itoa(clients)},
		{"shards", strconv.Itoa(min(shape.shards, cmp.Or(s.MaxShards, shape.shards)))},
		{"backoff-max", largeBackoff.String()},
	} {
		d.try(setting{x[0], x[1], true})
	}
	if shape.faults {
		return d.withLeaderChanges(requests)
	}
	d.try(setting{"replication", "quorum", true})
	return d.c, nil
}

// withoutScans moves the share of the scans in largeShapes to the reads.
var withoutScans = strings.NewReplacer("read=0.3,scan=0.2", "read=0.5", "read=0.2,scan=0.4", "read=0.6", "read=0.4,scan=0.1", "read=0.5")

// withLeaderChanges cuts off the leaders in turn, and spreads the requests over that time. Each gets a new controller
// while it has much work in progress.
func (d *drawer) withLeaderChanges(requests int) (_ Case, err error) {
	kind := "kill"
	if d.run.Geography().FullyReplicated() || d.run.Design().Leaderless() { // Its nodes cannot restart.
		kind = "pause"
	}
	var faults []string
	for i := range 3 {
		faults = append(faults, fmt.Sprintf("%s:leader%d@%v+%v", kind, i%d.run.Shards, time.Duration(2+5*i)*largeElection, 3*largeElection))
	}
	if d.c.plan, err = fault.Parse(strings.Join(faults, ",")); err != nil {
		return Case{}, err
	}
	d.c = d.c.without("backoff-max").with(setting{"election-timeout", largeElection.String(), true})
	if err := d.rebuild(); err != nil {
		return Case{}, err
	}
	d.try(setting{"think", "exp:" + brief(d.run.Duration*time.Duration(d.run.Clients)/time.Duration(requests)), true})
	return d.c, nil
}

// shorten shrinks a large case in a few runs. Any other change than fewer requests would lose a failure that depends on a count.
func (s *shrinker) shorten(ctx context.Context) {
	for s.first(ctx, fewerFaults(s.best.c)) {
	}
	text, _ := s.best.c.get("requests")
	fails, _ := strconv.Atoi(text) // 0 if the case has a duration
	passes := 0
	for i := 0; i < bisections && fails-passes > 1; i++ {
		middle := (passes + fails) / 2
		if s.first(ctx, []Case{s.best.c.with(setting{"requests", strconv.Itoa(middle), true})}) {
			fails = middle
		} else {
			passes = middle
		}
	}
}
