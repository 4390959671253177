package election_test

import (
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/nodes/internal/election"
	"interleave/nodes/servicenode"
	"interleave/txnproto/commit"
)

const (
	timeout = 100 * time.Millisecond
	lease   = 90 * time.Millisecond
	delay   = 2 * time.Millisecond
	fsync   = 5 * time.Millisecond
)

// world runs a group whose service is a counter, and fails the test if two instances overlap or one misses a
// logged value.
type world struct {
	t        *testing.T
	loop     *event.Loop
	run      event.HandlerID
	events   []func()
	rand     *rng.Stream
	group    *election.Group
	machines []*machine

	cut   map[[2]int]bool // from, to
	chaos bool            // messages are lost, duplicated and delayed, and syncs are slow

	newest *counter
	logged count
}

func newWorld(t *testing.T, seed rng.Seed, size int) *world {
	w := &world{t: t, loop: event.New(), rand: seed.Stream("world"), cut: map[[2]int]bool{}}
	w.run = w.loop.Handle("test", func(i uint64) { w.events[i]() })
	w.group = &election.Group{
		Size: size, Timeouts: servicenode.Timeouts{Election: timeout, Lease: lease, Heartbeat: timeout / 10}, Rand: seed.Stream("election"), Send: w.send,
		New: func(env commit.ServiceEnv) commit.Service { return &counter{ServiceEnv: env, w: w} },
	}
	for i := range size {
		w.machines = append(w.machines, &machine{w: w, index: i})
	}
	w.heal() // starts them
	return w
}

func (w *world) after(d time.Duration, f func()) {
	w.events = append(w.events, f)
	w.loop.After(d, w.run, uint64(len(w.events)-1))
}

func (w *world) wait(d time.Duration) {
	w.after(d, func() {})
	w.loop.RunEvents(1<<30, w.loop.Now().Add(d))
}

func (w *world) oneIn(n uint64) bool { return w.rand.Uint64n(n) == 0 }

// sometimesLong returns d or, in chaos, possibly up to three election timeouts.
func (w *world) sometimesLong(d time.Duration) time.Duration {
	if w.chaos && w.oneIn(4) {
		return time.Duration(w.rand.Uint64n(uint64(3 * timeout)))
	}
	return d
}

func (w *world) send(from, to int, msg election.Message) {
	if w.cut[[2]int{from, to}] || w.chaos && w.oneIn(8) {
		return
	}
	m := w.machines[to]
	for again := true; again; again = w.chaos && w.oneIn(8) {
		w.after(w.sometimesLong(delay)+m.lag, func() { m.do(m.crashes, func() { m.member.Receive(&commit.Message{Payload: msg}) }) })
	}
}

// machine implements the part of commit.ServiceEnv that a member uses.
type machine struct {
	commit.ServiceEnv
	w        *world
	index    int
	member   commit.Service // nil while it is down
	crashes  int
	disk     []commit.Payload
	diskIdle event.Time
	lag      time.Duration // of the messages to it
	paused   bool
	deferred []func()
}

func (m *machine) start() {
	m.member = m.w.group.Member(m.index, m)
	m.member.Start(slices.Clone(m.disk))
}

func (m *machine) crash() { m.member, m.crashes = nil, m.crashes+1 }

func (m *machine) resume() {
	deferred := m.deferred
	m.paused, m.deferred = false, nil
	for _, f := range deferred {
		f()
	}
}

// do calls f once the machine runs, unless it has crashed again.
func (m *machine) do(crashes int, f func()) {
	if m.paused {
		m.deferred = append(m.deferred, func() { m.do(crashes, f) })
	} else if m.member != nil && m.crashes == crashes {
		f()
	}
}

func (m *machine) Now() event.Time { return m.w.loop.Now() }
func (m *machine) Restarts() int   { return m.crashes }

func (m *machine) After(d time.Duration, arg uint64) {
	crashes := m.crashes
	m.w.after(d, func() { m.do(crashes, func() { m.member.(commit.Timed).Timer(arg) }) })
}

func (m *machine) Checkpoint(r commit.Payload) {
	crashes := m.crashes
	m.diskIdle = max(m.diskIdle, m.Now().Add(m.w.sometimesLong(fsync)))
	m.w.after(m.diskIdle.Sub(m.Now()), func() {
		if m.crashes == crashes {
			m.disk = []commit.Payload{r}
			m.do(crashes, func() { m.member.(commit.Durable).Logged(r) })
		}
	})
}

type count int

func (count) Bytes() int { return 8 }

// counter logs one value after another.
type counter struct {
	commit.ServiceEnv
	w     *world
	value count
}

func (c *counter) Start(records []commit.Payload) {
	if len(records) > 0 {
		c.value = records[0].(count)
	}
	if c.value < c.w.logged {
		c.w.t.Fatalf("at %v: a term starts from %d, but %d was logged", c.Now(), c.value, c.w.logged)
	}
	c.w.newest = c
	c.Timer(0)
}

func (c *counter) mustBeNewest() {
	if c.w.newest != c {
		c.w.t.Fatalf("at %v: term %d runs after term %d has started", c.Now(), c.Restarts(), c.w.newest.Restarts())
	}
}

func (c *counter) Receive(*commit.Message) { c.mustBeNewest() }

func (c *counter) Timer(uint64) {
	c.mustBeNewest()
	c.value++
	c.Checkpoint(c.value)
}

func (c *counter) Logged(r commit.Payload) {
	c.mustBeNewest()
	c.w.logged = r.(count)
	c.After(timeout/4, 0)
}

// logs reports whether the counter advances from now on.
func (w *world) logs() bool {
	before := w.logged
	w.wait(timeout)
	return w.logged > before
}

func (w *world) isolate(i int) {
	for peer := range w.machines {
		w.cut[[2]int{i, peer}], w.cut[[2]int{peer, i}] = true, true
	}
}

func (w *world) injectFault() {
	m := w.machines[w.group.Terms[len(w.group.Terms)-1].Member]
	if w.oneIn(2) {
		m = w.machines[w.rand.Uint64n(uint64(len(w.machines)))]
	}
	switch w.rand.Uint64n(6) {
	case 0:
		m.crash()
	case 1:
		m.crash()
		m.start()
	case 2:
		m.paused = true
	case 3:
		w.isolate(m.index)
	case 4:
		w.cut[[2]int{m.index, int(w.rand.Uint64n(uint64(len(w.machines))))}] = true
	default:
		w.heal()
	}
}

func (w *world) heal() {
	clear(w.cut)
	for _, m := range w.machines {
		if m.member == nil {
			m.start()
		}
		m.resume()
	}
}

func TestRandomFaults(t *testing.T) {
	terms := 0
	seeds := suite.Choose(t, 40, 300)
	for seed := range rng.Seed(seeds) {
		w := newWorld(t, seed, 3+int(seed%3))
		for range 60 {
			w.chaos = w.oneIn(2)
			w.injectFault()
			w.wait(time.Duration(w.rand.Uint64n(uint64(3 * timeout))))
		}
		w.chaos = false
		w.heal()
		if w.wait(12 * timeout); !w.logs() {
			t.Errorf("seed %d: no progress after healing", seed)
		}
		terms += len(w.group.Terms)
	}
	if terms < 5*seeds {
		t.Errorf("%d terms in %d runs: the faults hardly cause failovers", terms, seeds)
	}
}

// The standbys wait 1 to 2 election timeouts from the last heartbeat. The probe and the request take a round
// trip each.
func TestFailoverTime(t *testing.T) {
	for seed := range rng.Seed(30) {
		w := newWorld(t, seed, 3)
		w.wait(timeout)
		w.machines[0].crash()
		w.wait(3 * timeout)
		terms := w.group.Terms
		if len(terms) != 2 {
			t.Fatalf("seed %d: terms %v, want two", seed, terms)
		}
		if took := terms[1].Elected.Sub(terms[0].Renewed); took < timeout+5*delay || took > 2*timeout+5*delay+timeout/10 {
			t.Errorf("seed %d: the failover took %v", seed, took)
		}
	}
}

func TestNeedsMajority(t *testing.T) {
	for size, tolerated := range map[int]int{3: 1, 4: 1, 5: 2} {
		w := newWorld(t, 1, size)
		for down := 1; down <= tolerated+1; down++ {
			w.machines[w.group.Terms[len(w.group.Terms)-1].Member].crash()
			if w.wait(5 * timeout); w.logs() != (down <= tolerated) {
				t.Errorf("%d members, %d down: progress is %v", size, down, down > tolerated)
			}
		}
	}
}

// Member 1 is heard by all, but hears nobody.
func TestDeafMemberBlocksNobody(t *testing.T) {
	for seed := range rng.Seed(30) {
		w := newWorld(t, seed, 5)
		for peer := range w.machines {
			w.cut[[2]int{peer, 1}] = true
		}
		w.wait(10 * timeout)
		w.machines[0].crash()
		if w.wait(2*timeout + 10*delay); len(w.group.Terms) != 2 {
			t.Errorf("seed %d: terms %v, want one failover within two timeouts", seed, w.group.Terms)
		}
	}
}

// The lease depends on member 2, which forgets its grants again and again while member 1 campaigns.
func TestRestartedMemberKeepsItsPromise(t *testing.T) {
	w := newWorld(t, 1, 3)
	w.cut[[2]int{0, 1}] = true
	for range 500 {
		w.wait(time.Millisecond)
		w.machines[2].crash()
		w.machines[2].start()
	}
	if len(w.group.Terms) != 1 {
		t.Errorf("terms %v, want no election without member 2", w.group.Terms)
	}
}

// Grants still reach the leader long after its last request has reached the others.
func TestLeaseCountsFromTheRequest(t *testing.T) {
	for seed := range rng.Seed(10) {
		w := newWorld(t, seed, 3)
		w.machines[0].lag = lease * 3 / 4
		w.wait(timeout)
		w.cut[[2]int{0, 1}], w.cut[[2]int{0, 2}] = true, true
		if w.wait(3 * timeout); len(w.group.Terms) != 2 {
			t.Errorf("seed %d: terms %v, want two", seed, w.group.Terms)
		}
	}
}
