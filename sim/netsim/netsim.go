// Package netsim is the network between the sites of a run: per pair of zones a
// distribution of one-way latency, per directed link a transmitter of bounded
// speed, loss under a reliable transport, and sites that can be cut off.
//
// This package is part of the simulator's implementation, and its API is kept for compatibility. To
// configure the network of a run, use the setting "network" of [interleave/sim/spec].
//
// A message's life:
//
//	Send ── waits for the link's transmitter ── latency ── arrival: Handler(Arg)
//	     └ each lost transmission adds a retransmission timeout
//
// What a message meets depends on what it is, never on what was sent before it:
// latency and losses are drawn from a hash of the link, the Kind and the Key.
// Only the transmitter and the order of FIFO messages carry over from message to
// message, and both go by the order of sending.
package netsim

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/base/freelist"
	"interleave/sim/event"
	"interleave/sim/rng"
)

// Site is a machine, or the place where a zone's clients are: an index into
// Config.Sites.
type Site int32

// Zone is a place; sites of one zone are near each other. It is an index into
// Config.Zones.
type Zone int32

// Kind classes messages, for counting. It is an index into Config.Kinds.
type Kind uint8

// MaxKinds was the limit on kinds of messages.
//
// Deprecated: Every value of Kind can be used.
const MaxKinds = 32

const numKinds = 1 << 8

// Config describes a network.
type Config struct {
	// Zones are the names of the zones.
	Zones []string
	// Sites has the zone of each site: the machines first, then, where a
	// preset made it, one client site per zone.
	Sites []Zone
	// Machines is how many of the sites are machines.
	Machines int
	// Latency is the one-way latency from a zone (row) to a zone (column),
	// between different sites.
	Latency [][]rng.Dist
	// Loopback is the latency from a site to itself.
	Loopback rng.Dist
	// Loss is the probability that one transmission is lost, from 0 to below 1.
	Loss float64
	// RetransmitTimeout is how much longer than the mean round trip of the
	// link a sender waits before it sends a lost message again. Each retry
	// waits twice as long as the one before.
	RetransmitTimeout time.Duration
	// BytesPerSecond is the speed of each directed link; 0 is no limit.
	BytesPerSecond int64
	// Kinds are the names of the kinds of messages.
	Kinds []string
	// NeverCut says that no site will be cut off. What is under way need then not
	// be kept track of, and a message costs one event and nothing else.
	NeverCut bool
}

// Machine returns the site of machine i.
func (c *Config) Machine(i int) Site { return Site(i) }

// Client returns the site of the clients of zone z. REQUIRES: the
// configuration is of a preset.
func (c *Config) Client(z Zone) Site { return Site(c.Machines + int(z)) }

// RoundTrip returns the mean round trip between two zones. Each way counts for at most
// rng.LongestParam, so that multiples of a heavy-tailed mean do not overflow.
func (c *Config) RoundTrip(a, b Zone) time.Duration {
	return min(c.Latency[a][b].Mean(), rng.LongestParam) + min(c.Latency[b][a].Mean(), rng.LongestParam)
}

// LongestRoundTrip returns the longest RoundTrip between a zone with a machine and any zone.
func (c *Config) LongestRoundTrip() (longest time.Duration) {
	for from := range Zone(len(c.Zones)) {
		if slices.Contains(c.Sites[:c.Machines], from) {
			for to := range Zone(len(c.Zones)) {
				longest = max(longest, c.RoundTrip(from, to))
			}
		}
	}
	return longest
}

// Validate reports what is wrong with c.
func (c *Config) Validate() error {
	if len(c.Zones) == 0 {
		return fmt.Errorf("zones: none: want at least one")
	}
	if len(c.Latency) != len(c.Zones) {
		return fmt.Errorf("latency: %d rows: want one for each of %d zones", len(c.Latency), len(c.Zones))
	}
	for z, row := range c.Latency {
		if len(row) != len(c.Zones) {
			return fmt.Errorf("latency: %d columns from zone %s: want one for each of %d zones", len(row), c.Zones[z], len(c.Zones))
		}
	}
	for s, z := range c.Sites {
		if z < 0 || int(z) >= len(c.Zones) {
			return fmt.Errorf("sites: site %d is in zone %d: want 0 to %d", s, z, len(c.Zones)-1)
		}
	}
	if c.Machines < 0 || c.Machines > len(c.Sites) {
		return fmt.Errorf("nodes: %d: want 0 to the %d sites", c.Machines, len(c.Sites))
	}
	if !(c.Loss >= 0 && c.Loss < 1) {
		return fmt.Errorf("loss: %v: want a probability from 0 to below 1", c.Loss)
	}
	if c.RetransmitTimeout < 0 || c.RetransmitTimeout > time.Hour {
		return fmt.Errorf("retransmit-timeout: %v: want 0s to 1h", c.RetransmitTimeout)
	}
	if c.BytesPerSecond < 0 {
		return fmt.Errorf("bytes-per-second: %d: want 0 (no limit) or more", c.BytesPerSecond)
	}
	if len(c.Kinds) > numKinds {
		return fmt.Errorf("kinds: %d: want at most %d", len(c.Kinds), numKinds)
	}
	return nil
}

// Parcel is one message to be sent.
type Parcel struct {
	From, To Site
	Kind     Kind
	// FIFO messages of one directed link arrive in the order in which they
	// are sent; the others may overtake and be overtaken.
	FIFO  bool
	Bytes int
	// Delay is how long the sender takes until the message leaves. It does not keep
	// the link's transmitter from others.
	Delay time.Duration
	// Key says what the message is, among those of its kind on its link:
	// equal keys meet equal latency and losses.
	Key uint64
	// Handler is called with Arg when the message arrives.
	Handler event.HandlerID
	Arg     uint64
}

const (
	// maxRetransmissions is after how many lost retransmissions the transport
	// gives up and the message is dropped, as many as Linux makes by default.
	maxRetransmissions = 15
	// maxBackoff bounds the doubling of the retransmission timeout.
	maxBackoff = 6
)

// Net is the network of one run.
type Net struct {
	loop   *event.Loop
	links  []link // from*sites + to
	sites  []siteState
	loss   uint64     // a transmission whose 53 random bits are below is lost
	latest event.Time // arrival of the message under way that takes longest
	cfg    Config
	routes []route // from*zones + to, and last the loopback

	arrive  event.HandlerID
	flights []flight
	free    []uint32

	from  event.Time // of the window
	kinds [numKinds]kindCounts
}

// link is one directed link.
type link struct {
	key uint64
	*route
	idleAt   event.Time    // from when on the transmitter is idle
	busy     time.Duration // transmitting what was sent in the window
	bytes    int64         // sent in the window
	lastFIFO event.Time    // arrival of the latest FIFO message
}

// route is what the links from one zone to another have in common.
type route struct {
	latency rng.Dist
	timeout time.Duration // before the first retransmission
}

// kindCounts is KindStats without the name.
type kindCounts struct {
	messages, dropped, retransmissions uint64
	bytes                              int64
}

// siteState says whether a site is cut off, and how often it has been: what was
// under way at a cut is lost although the site may be back when it arrives.
type siteState struct {
	cut  bool
	cuts uint32
}

// flight is a message under way.
type flight struct {
	from, to         Site
	fromCuts, toCuts uint32
	h                event.HandlerID
	kind             Kind
	arg              uint64
}

// New returns the network cfg describes. It reports an error, naming the field,
// when cfg is not valid.
func New(loop *event.Loop, seed rng.Seed, cfg Config) (*Net, error) {
	if err := cfg.Validate(); err != nil {
		return nil, fmt.Errorf("network: %w", err)
	}
	n := &Net{
		loop:  loop,
		cfg:   cfg,
		loss:  uint64(cfg.Loss * (1 << 53)),
		links: make([]link, len(cfg.Sites)*len(cfg.Sites)),
		sites: make([]siteState, len(cfg.Sites)),
		from:  loop.Now(),
	}
	for from, row := range cfg.Latency {
		for to, latency := range row {
			n.routes = append(n.routes, route{latency, cfg.RetransmitTimeout + latency.Mean() + cfg.Latency[to][from].Mean()})
		}
	}
	n.routes = append(n.routes, route{latency: cfg.Loopback})
	key := seed.Key("netsim")
	for from, zf := range cfg.Sites {
		for to, zt := range cfg.Sites {
			r := int(zf)*len(cfg.Zones) + int(zt)
			if from == to {
				r = len(n.routes) - 1
			}
			n.links[from*len(cfg.Sites)+to] = link{key: rng.Hash(key, uint64(from)<<32|uint64(to)), route: &n.routes[r], lastFIFO: -1}
		}
	}
	n.arrive = loop.Handle("netsim.arrive", n.arrived)
	return n, nil
}

// Config returns the configuration. It is not to be changed.
func (n *Net) Config() *Config { return &n.cfg }

// Zone returns the zone of s.
func (n *Net) Zone(s Site) Zone { return n.cfg.Sites[s] }

// IdleAt returns when the link will have transmitted everything sent so far, or now if it has.
func (n *Net) IdleAt(from, to Site) event.Time {
	return max(n.loop.Now(), n.links[int(from)*len(n.sites)+int(to)].idleAt)
}

// Send sends m now and returns when it will arrive: its handler runs then,
// unless one of its ends is cut off first. It returns event.Never, and drops the
// message, when an end is cut off or every retransmission is lost. A message
// from a site to itself takes the loopback latency, no transmitter, and is not
// lost. Send does not keep m.
func (n *Net) Send(m *Parcel) event.Time { return n.send(m, false) }

// SendReliably sends m as Send does and, where the transport gives up after having lost
// every transmission, again over a new connection. It returns event.Never, and nothing
// will arrive, only when an end is cut off.
func (n *Net) SendReliably(m *Parcel) event.Time { return n.send(m, true) }

func (n *Net) send(m *Parcel, reliably bool) event.Time {
	if m.Bytes < 0 {
		panic(n.invalidParcel(m))
	}
	k := &n.kinds[m.Kind]
	k.messages++
	k.bytes += int64(m.Bytes)
	if !n.cfg.NeverCut && (n.sites[m.From].cut || n.sites[m.To].cut) {
		k.dropped++
		return event.Never
	}
	l := &n.links[int(m.From)*len(n.sites)+int(m.To)]
	// Kinds number their messages each in its own way; equal keys of two of
	// them are not the same message.
	what := rng.Hash(l.key+uint64(m.Kind), m.Key)
	at := n.loop.Now()
	if m.From != m.To {
		l.bytes += int64(m.Bytes)
		if n.cfg.BytesPerSecond > 0 {
			transfer := event.TransferTime(int64(m.Bytes), n.cfg.BytesPerSecond)
			at = max(at, l.idleAt).Add(transfer)
			l.idleAt, l.busy = at, l.busy+transfer
		}
		if n.loss > 0 {
			delay, ok := n.retransmit(l, what, k)
			if !ok {
				k.dropped++
				if reliably {
					return n.resend(m)
				}
				return event.Never
			}
			at = at.Add(delay)
		}
	}
	at = at.Add(m.Delay + l.latency.At(what))
	if m.FIFO {
		at = max(at, l.lastFIFO+1)
		l.lastFIFO = at
	}
	n.latest = max(n.latest, at)
	if n.cfg.NeverCut {
		n.loop.At(at, m.Handler, m.Arg)
		return at
	}
	from, to := &n.sites[m.From], &n.sites[m.To]
	n.loop.At(at, n.arrive, uint64(n.fly(flight{m.From, m.To, from.cuts, to.cuts, m.Handler, m.Kind, m.Arg})))
	return at
}

// resend sends m over new connections until one does not lose it. REQUIRES: neither end is cut off.
func (n *Net) resend(m *Parcel) event.Time {
	for {
		m.Key = rng.Hash(m.Key, 1)
		if at := n.Send(m); at != event.Never {
			return at
		}
	}
}

func (n *Net) invalidParcel(m *Parcel) string {
	return fmt.Sprintf("netsim: message of kind %d with %d bytes from %d to %d at %v, want bytes of at least 0",
		m.Kind, m.Bytes, m.From, m.To, n.loop.Now())
}

// retransmit returns how long the lost transmissions of a message delay it. It
// reports false when all were lost. Transmission i is lost by the hash of the
// message and i: whoever sends it again under the same key loses it again.
func (n *Net) retransmit(l *link, what uint64, k *kindCounts) (delay time.Duration, ok bool) {
	for i := uint64(0); rng.Hash(what, i+1)>>11 < n.loss; i++ {
		if i == maxRetransmissions {
			return 0, false
		}
		delay += l.timeout << min(i, maxBackoff)
		k.retransmissions++
	}
	return delay, true
}

// LongestRetransmission returns how long a message is under way at most before the
// transport gives it up; 0 without loss.
func (n *Net) LongestRetransmission() time.Duration {
	longest := time.Duration(0)
	if n.loss == 0 {
		return 0
	}
	for i := range n.links {
		sum := time.Duration(0)
		for lost := range maxRetransmissions + 1 {
			sum += n.links[i].timeout << min(lost, maxBackoff)
		}
		longest = max(longest, sum)
	}
	return longest
}

// fly keeps f until it arrives and returns its index.
func (n *Net) fly(f flight) uint32 {
	i := freelist.Index(&n.flights, &n.free)
	n.flights[i] = f
	return i
}

func (n *Net) arrived(i uint64) {
	f := n.flights[i]
	n.free = append(n.free, uint32(i))
	from, to := &n.sites[f.from], &n.sites[f.to]
	if from.cuts != f.fromCuts || to.cuts != f.toCuts {
		n.kinds[f.kind].dropped++
		return
	}
	n.loop.Call(f.h, f.arg)
}

// Backlog returns how long it takes until all messages that are under way have arrived,
// or would have if no site is cut off.
func (n *Net) Backlog() time.Duration { return max(n.latest.Sub(n.loop.Now()), 0) }

// InFlight returns how many messages are under way, those included that a cut
// has doomed. REQUIRES: sites may be cut off.
func (n *Net) InFlight() int { return len(n.flights) - len(n.free) }

// Cut cuts s off: what is under way to or from it is lost, and so is what is
// sent to or from it until Heal. Cutting a site that is cut off changes nothing.
func (n *Net) Cut(s Site) {
	if n.cfg.NeverCut {
		panic(fmt.Sprintf("netsim: site %d is cut off at %v, in a network configured with NeverCut", s, n.loop.Now()))
	}
	if st := &n.sites[s]; !st.cut {
		st.cut = true
		st.cuts++
	}
}

// Heal connects s again.
func (n *Net) Heal(s Site) { n.sites[s].cut = false }

// IsCut reports whether s is cut off.
func (n *Net) IsCut(s Site) bool { return n.sites[s].cut }

// KindStats counts the messages of one kind in a window, by the time of sending;
// Dropped by the time at which they were lost.
type KindStats struct {
	Name     string
	Messages uint64
	Bytes    int64
	// Dropped messages never arrived: an end was cut off, or every
	// retransmission was lost.
	Dropped uint64
	// Retransmissions are the transmissions sent again.
	Retransmissions uint64
}

// Stats is the traffic of a window.
type Stats struct {
	Window time.Duration
	Kinds  []KindStats // by Kind, as many as Config.Kinds
}

// Total returns the sum over all kinds, without a name.
func (s Stats) Total() KindStats {
	var t KindStats
	for _, k := range s.Kinds {
		t.Messages += k.Messages
		t.Bytes += k.Bytes
		t.Dropped += k.Dropped
		t.Retransmissions += k.Retransmissions
	}
	return t
}

// ResetStats starts a new window now.
func (n *Net) ResetStats() {
	n.from = n.loop.Now()
	clear(n.kinds[:])
	for i := range n.links {
		n.links[i].busy, n.links[i].bytes = 0, 0
	}
}

// BusiestLink returns the highest offered load of a link in the window that ends now, as a share of
// its bandwidth.
func (n *Net) BusiestLink() float64 {
	var most time.Duration
	for i := range n.links {
		most = max(most, n.links[i].busy)
	}
	return float64(most) / float64(max(n.loop.Now().Sub(n.from), 1))
}

// ZoneBytes returns the bytes sent in the window that ends now, from a zone (row) to a zone
// (column). Retransmissions and messages from a site to itself are not counted.
func (n *Net) ZoneBytes() [][]int64 {
	bytes := make([][]int64, len(n.cfg.Zones))
	for z := range bytes {
		bytes[z] = make([]int64, len(bytes))
	}
	for i := range n.links {
		bytes[n.cfg.Sites[i/len(n.sites)]][n.cfg.Sites[i%len(n.sites)]] += n.links[i].bytes
	}
	return bytes
}

// Stats returns the traffic of the window that ends now.
func (n *Net) Stats() Stats {
	s := Stats{Window: n.loop.Now().Sub(n.from)}
	for i, name := range n.cfg.Kinds {
		k := &n.kinds[i]
		s.Kinds = append(s.Kinds, KindStats{Name: name, Messages: k.messages, Bytes: k.bytes, Dropped: k.dropped, Retransmissions: k.retransmissions})
	}
	return s
}
