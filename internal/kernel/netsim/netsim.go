// Package netsim simulates the network between the sites of a run. Each pair of zones has a distribution
// of one-way latency, and each directed link has a transmitter with limited bandwidth. Lost messages are
// retransmitted, as by TCP.
//
// A message takes this path:
//
//	Send ── waits for the link's transmitter ── latency ── arrival: Handler(Arg)
//	     └ a lost transmission is repeated; see Config.FastRetransmit
//
// A message's latency and losses are derived from a hash of its link, Kind and Key, so they do not depend
// on other messages. Messages affect each other only by queueing for the transmitter, through FIFO
// ordering, and in the recovery from a loss (recovery.go).
package netsim

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
)

// Site is a machine, or the location of a zone's clients. It is an index into Config.Sites.
type Site int32

// Zone is a group of nearby sites, such as an availability zone or a region. It is an index into
// Config.Zones.
type Zone int32

// Kind is the type of a message, by which traffic is counted. It is an index into Config.Kinds.
type Kind uint8

const numKinds = 1 << 8

// Config describes a network.
type Config struct {
	// Zones are the names of the zones.
	Zones []string
	// Sites has the zone of each site. The machines come first. In a preset, they are followed by one
	// client site for each zone.
	Sites []Zone
	// Machines is how many of the sites are machines.
	Machines int
	// CountClients includes the sites of clients in KindStats.MachineEnds.
	CountClients bool
	// Latency is the one-way latency from a zone (row) to a zone (column),
	// between different sites.
	Latency [][]rng.Dist
	// Loopback is the latency from a site to itself.
	Loopback rng.Dist
	// Loss is the probability that one transmission is lost, from 0 to below 1.
	Loss float64
	// RetransmitTimeout is added to a link's mean round-trip time to give the time after which a lost
	// message is sent again. That time doubles whenever it expires.
	RetransmitTimeout time.Duration
	// FastRetransmit also sends a lost message again one round trip after its link's next message, if that
	// is earlier, and makes the link's later messages wait for it. Otherwise each loss costs a timeout, and
	// delays only the later FIFO messages.
	FastRetransmit bool
	// BytesPerSecond is the speed of each directed link; 0 is no limit.
	BytesPerSecond int64
	// Kinds are the names of the kinds of messages.
	Kinds []string
}

// Machine returns the site of machine i.
func (c *Config) Machine(i int) Site { return Site(i) }

// Client returns the site of the clients in zone z.
//
// REQUIRES: c comes from a preset.
func (c *Config) Client(z Zone) Site { return Site(c.Machines + int(z)) }

// machineEnds returns how many ends of a link are not the sites of clients, or 0 for a loopback.
func (c *Config) machineEnds(from, to Site) (n uint64) {
	for _, s := range [...]Site{from, to} {
		if isClient := s >= c.Client(0) && s < c.Client(Zone(len(c.Zones))); (!isClient || c.CountClients) && from != to {
			n++
		}
	}
	return n
}

// RoundTrip returns the mean round-trip time between two zones. Each direction is capped at
// rng.LongestParam, so that multiples of a heavy-tailed mean do not overflow.
func (c *Config) RoundTrip(a, b Zone) time.Duration {
	return min(c.Latency[a][b].Mean(), rng.LongestParam) + min(c.Latency[b][a].Mean(), rng.LongestParam)
}

// LongestRoundTrip returns the longest RoundTrip between a zone with a machine and any zone, or the round trip
// within a machine if that is longer.
func (c *Config) LongestRoundTrip() (longest time.Duration) {
	for from := range Zone(len(c.Zones)) {
		if slices.Contains(c.Sites[:c.Machines], from) {
			for to := range Zone(len(c.Zones)) {
				longest = max(longest, c.RoundTrip(from, to))
			}
		}
	}
	return max(longest, 2*min(c.Loopback.Mean(), rng.LongestParam))
}

// Validate returns an error that names the first invalid field of c.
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
	// FIFO messages on one directed link arrive in the order in which they were sent. Other messages may
	// be reordered.
	FIFO  bool
	Bytes int
	// Delay is an additional delay at the sender, during which the link's transmitter is free for other
	// messages.
	Delay time.Duration
	// Detour is an additional delay on the way, which holds up no other message. A later FIFO message may
	// therefore overtake this one during its detour.
	Detour time.Duration
	// Key identifies the message among those of its kind on its link. Messages with equal keys have the
	// same latency and the same losses.
	Key uint64
	// Handler is called with Arg when the message arrives.
	Handler event.HandlerID
	Arg     uint64
}

const (
	// maxRetransmissions is the number of lost retransmissions after which a message is dropped. It is
	// Linux's default for TCP.
	maxRetransmissions = 15
	// maxBackoff is the maximum number of times that the retransmission timeout doubles.
	maxBackoff = 6
)

// Net is the network of one run.
type Net struct {
	loop   *event.Loop
	links  []link     // indexed by from*sites + to
	loss   uint64     // a transmission is lost if its 53-bit hash is below this threshold
	latest event.Time // the latest arrival time of any message sent so far
	cfg    Config
	routes []route // indexed by from*zones + to; the last is the loopback

	recovery *recovery // nil unless the network has both Loss and FastRetransmit

	usedLoopback bool

	from  event.Time // start of the statistics window
	kinds [numKinds]kindCounts
}

// link is one directed link.
type link struct {
	key uint64
	*route
	idleAt   event.Time    // when the transmitter becomes idle
	busy     time.Duration // total transmission time of the messages sent in the window
	bytes    int64         // sent in the window
	lastFIFO event.Time    // arrival of the latest FIFO message
	machines uint64        // how many of its two ends are machines; 0 for a loopback
}

// route holds the parameters that all links from one zone to another share.
type route struct {
	latency   rng.Dist
	roundTrip time.Duration // the mean
	timeout   time.Duration // the initial retransmission timeout
}

// timeoutAfter returns the retransmission timeout of a message whose timer has expired n times.
func (r *route) timeoutAfter(n int) time.Duration { return r.timeout << min(n, maxBackoff) }

// kindCounts is KindStats without the name.
type kindCounts struct {
	messages, dropped, retransmissions, machineEnds uint64
	bytes                                           int64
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
		from:  loop.Now(),
	}
	for from, row := range cfg.Latency {
		for to, latency := range row {
			roundTrip := cfg.RoundTrip(Zone(from), Zone(to))
			n.routes = append(n.routes, route{latency, roundTrip, cfg.RetransmitTimeout + roundTrip})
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
			n.links[from*len(cfg.Sites)+to] = link{
				key: rng.Hash(key, uint64(from)<<32|uint64(to)), route: &n.routes[r], lastFIFO: -1,
				machines: cfg.machineEnds(Site(from), Site(to)),
			}
		}
	}
	if cfg.FastRetransmit && n.loss > 0 {
		n.recovery = newRecovery(n)
	}
	return n, nil
}

func (n *Net) linkIndex(from, to Site) int { return int(from)*len(n.cfg.Sites) + int(to) }

// Config returns the network's configuration, which the caller must not modify.
func (n *Net) Config() *Config { return &n.cfg }

// UsedLoopback reports whether any site has sent a message to itself.
func (n *Net) UsedLoopback() bool { return n.usedLoopback }

// Zone returns the zone of s.
func (n *Net) Zone(s Site) Zone { return n.cfg.Sites[s] }

// IdleAt returns when the link will have transmitted everything sent so far, or now if it has.
func (n *Net) IdleAt(from, to Site) event.Time {
	return max(n.loop.Now(), n.links[n.linkIndex(from, to)].idleAt)
}

// Send sends m and returns its arrival time, at which the handler runs. If all retransmissions are lost, Send
// drops the message and returns event.Never.
//
// Under Config.FastRetransmit, the delay that a loss causes is not yet known. Send then returns the time at
// which m arrives if it waits for no retransmission. A message that is sent on the same link after that time
// does not overtake m.
//
// A message from a site to itself has the loopback latency, bypasses the transmitter and is never lost.
// Send does not retain m.
func (n *Net) Send(m *Parcel) event.Time { return n.send(m, false) }

// SendReliably is like Send, but if all retransmissions are lost, it sends the message again over a new
// connection. It never returns event.Never.
func (n *Net) SendReliably(m *Parcel) event.Time { return n.send(m, true) }

func (n *Net) send(m *Parcel, reliably bool) event.Time {
	if m.Bytes < 0 {
		panic(n.invalidParcel(m))
	}
	k := &n.kinds[m.Kind]
	k.messages++
	k.bytes += int64(m.Bytes)
	l := &n.links[n.linkIndex(m.From, m.To)]
	// Keys are unique only within a kind, so the hash includes the kind.
	hash := rng.Hash(l.key+uint64(m.Kind), m.Key)
	at, losses := n.loop.Now(), 0
	if m.From != m.To {
		l.bytes += int64(m.Bytes)
		if n.cfg.BytesPerSecond > 0 {
			transfer := event.TransferTime(int64(m.Bytes), n.cfg.BytesPerSecond)
			at = max(at, l.idleAt).Add(transfer)
			l.idleAt, l.busy = at, l.busy+transfer
		}
		if n.loss > 0 {
			losses = n.lostTransmissions(hash)
			k.retransmissions += uint64(min(losses, maxRetransmissions))
			if losses > maxRetransmissions {
				k.dropped++
				if reliably {
					return n.resend(m)
				}
				return event.Never
			}
			if n.recovery == nil {
				at = at.Add(l.timeouts(losses))
			}
		}
	} else {
		n.usedLoopback = true
	}
	k.machineEnds += l.machines
	departs, latency := at.Add(m.Delay), l.latency.At(hash)
	at = departs.Add(latency)
	if m.FIFO {
		at = max(at, l.lastFIFO+1)
		l.lastFIFO = at
	}
	at, latency = at.Add(m.Detour), latency+m.Detour
	n.latest = max(n.latest, at)
	if n.recovery != nil && m.From != m.To {
		n.recovery.send(m, departs, segment{handler: m.Handler, arg: m.Arg, latency: latency, arrives: at, losses: losses})
	} else {
		n.loop.At(at, m.Handler, m.Arg)
	}
	return at
}

// resend sends m over new connections until it is delivered.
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

// lostTransmissions returns how many transmissions of a message are lost. If that exceeds maxRetransmissions,
// all of them are. Whether transmission i is lost depends on a hash of the message and i, so a message that is
// sent again with the same key has the same losses.
func (n *Net) lostTransmissions(hash uint64) (lost int) {
	for lost <= maxRetransmissions && rng.Hash(hash, uint64(lost)+1)>>11 < n.loss {
		lost++
	}
	return lost
}

// timeouts returns the time that a message's first n retransmission timeouts take together.
func (r *route) timeouts(n int) (sum time.Duration) {
	for i := range n {
		sum += r.timeoutAfter(i)
	}
	return sum
}

// LongestRetransmission returns the longest time for which a message can be retransmitted before it is
// dropped. It is 0 on a network without loss.
func (n *Net) LongestRetransmission() time.Duration {
	longest := time.Duration(0)
	if n.loss == 0 {
		return 0
	}
	for i := range n.links {
		longest = max(longest, n.links[i].timeouts(maxRetransmissions+1))
	}
	return longest
}

// Backlog returns the time until the last message in flight is due to arrive. Under Config.FastRetransmit,
// a lost message counts as arriving after its next timeout.
func (n *Net) Backlog() time.Duration { return max(n.latest.Sub(n.loop.Now()), 0) }

// KindStats counts the messages of one kind in a window. A message is counted when it is sent, and in
// Dropped when it is lost.
type KindStats struct {
	Name     string
	Messages uint64
	Bytes    int64
	// Dropped counts the messages that never arrived, because all retransmissions were lost.
	Dropped uint64
	// Retransmissions counts the repeated transmissions of lost messages.
	Retransmissions uint64
	// MachineEnds counts how often a machine was the sender or the receiver. It omits the sites of clients, messages
	// from a site to itself, and those that were dropped when they were sent.
	// Config.CountClients makes the clients count as machines.
	MachineEnds uint64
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
		t.MachineEnds += k.MachineEnds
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
		bytes[n.cfg.Sites[i/len(n.cfg.Sites)]][n.cfg.Sites[i%len(n.cfg.Sites)]] += n.links[i].bytes
	}
	return bytes
}

// Stats returns the traffic of the window that ends now.
func (n *Net) Stats() Stats {
	s := Stats{Window: n.loop.Now().Sub(n.from)}
	for i, name := range n.cfg.Kinds {
		k := &n.kinds[i]
		s.Kinds = append(s.Kinds, KindStats{
			Name: name, Messages: k.messages, Bytes: k.bytes, Dropped: k.dropped, Retransmissions: k.retransmissions, MachineEnds: k.machineEnds,
		})
	}
	return s
}
