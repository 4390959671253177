package election

import (
	"fmt"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/nodes/servicenode"
	"interleave/txnproto/commit"
)

// Group is the configuration that the members share. Member 0 leads first.
type Group struct {
	Size int // at least 2
	servicenode.Timeouts
	Rand *rng.Stream // draws the election timeouts
	New  func(commit.ServiceEnv) commit.Service
	Send func(from, to int, m Message)

	// Terms is the history of the group, for observers. No member decides anything by it.
	Terms []servicenode.Term
}

type role uint8

const (
	follower role = iota
	probing
	candidate
	leader
)

const (
	nobody = -1
	// tickTimer is the argument of the member's own timer. Those of the service count from 1.
	tickTimer = 0
)

// member is one machine of a group, until it crashes.
type member struct {
	env   commit.ServiceEnv
	group *Group
	index int

	granted Message    // the latest request that it has granted
	until   event.Time // when it may grant another member's
	record  record
	durable version

	role       role
	term       event.Time // when its latest campaign began
	campaignAt event.Time
	answers    []answer // by member, in the current role
	instance   *instance
	lastTimer  uint64
}

// answer is a member's latest support of a campaign.
type answer struct {
	expires event.Time
	durable version
}

// Member returns the process of the group's i-th machine, whose environment is env.
func (g *Group) Member(i int, env commit.ServiceEnv) commit.Service {
	return &member{env: env, group: g, index: i, answers: make([]answer, g.Size)}
}

func (m *member) Start(records []commit.Payload) {
	if len(records) > 0 {
		m.record = records[0].(record)
		m.durable = m.record.version
	}
	now, first := m.env.Now(), m.env.Restarts() == 0
	m.promise(Message{from: nobody})
	if first {
		m.granted.from = 0
	}
	if first && m.index == 0 {
		for i := range m.answers {
			m.answers[i].expires = now.Add(m.group.Lease)
		}
		m.lead()
	}
	m.env.After(m.group.Heartbeat, tickTimer)
}

func (m *member) Receive(in *commit.Message) {
	m.checkLease()
	msg, internal := in.Payload.(Message)
	switch {
	case !internal:
		if m.role == leader {
			m.instance.service.Receive(in)
		}
	case msg.kind == probe || msg.kind == request:
		m.onCampaign(msg)
	case msg.term != m.term || m.role == follower || (msg.kind == vacant) != (m.role == probing): // stale
	default:
		m.count(msg)
		m.advance()
	}
}

func (m *member) Timer(id uint64) {
	m.checkLease()
	if id != tickTimer {
		if m.role == leader {
			m.instance.onTimer(id)
		}
		return
	}
	now := m.env.Now()
	if m.role == leader {
		m.broadcast(request)
	} else if now >= m.campaignAt {
		m.term = now
		m.postponeCampaign()
		m.campaign(probing, probe)
	}
	m.env.After(min(m.group.Heartbeat, m.campaignAt.Sub(now)), tickTimer)
}

// Logged tells the holder of the lease at once, instead of with the next heartbeat.
func (m *member) Logged(r commit.Payload) {
	m.checkLease()
	m.durable = r.(record).version
	m.answer(m.granted, grant)
	if m.role == leader {
		m.advance()
	}
}

// checkLease ends the term, and with it the service, if the lease has expired.
func (m *member) checkLease() {
	switch {
	case m.role != leader:
	case !m.hasSupport():
		m.role, m.instance = follower, nil
	case m.instance.number != len(m.group.Terms)-1:
		panic(fmt.Sprintf("election: at %v: member %d still holds the lease after its successor was elected", m.env.Now(), m.index))
	}
}

// campaign starts a round in which a majority must answer within one lease.
func (m *member) campaign(r role, k kind) {
	m.role = r
	clear(m.answers)
	m.broadcast(k)
}

func (m *member) broadcast(k kind) {
	msg := Message{kind: k, from: m.index, term: m.term, sentAt: m.env.Now(), record: m.record}
	for to := range m.group.Size {
		if to == m.index {
			m.onCampaign(msg)
		} else {
			m.group.Send(m.index, to, msg)
		}
	}
}

// onCampaign answers a probe or a request, unless another member may hold the lease.
func (m *member) onCampaign(msg Message) {
	if msg.from != m.granted.from && m.env.Now() < m.until {
		return
	}
	if msg.kind == probe {
		if m.role == probing && msg.from < m.index { // or both would go on, and split the grants
			m.role = follower
		}
		m.answer(msg, vacant)
		return
	}
	if msg.from != m.index {
		m.role = follower
	}
	m.promise(msg)
	m.store(msg.record)
	m.answer(msg, grant)
}

// promise binds the member to the sender of a request.
func (m *member) promise(request Message) {
	m.granted, m.until = request, m.env.Now().Add(m.group.Election)
	m.postponeCampaign()
}

func (m *member) postponeCampaign() {
	timeout := m.group.Election
	m.campaignAt = m.env.Now().Add(timeout + time.Duration(m.group.Rand.Uint64n(uint64(timeout))))
}

func (m *member) store(r record) {
	if m.record.before(r.version) {
		m.record = r
		m.env.Checkpoint(r)
	}
}

func (m *member) answer(to Message, k kind) {
	msg := Message{kind: k, from: m.index, term: to.term, sentAt: to.sentAt, record: m.record, durable: m.durable}
	if to.from == m.index {
		m.count(msg)
	} else if to.from != nobody {
		m.group.Send(m.index, to.from, msg)
	}
}

// count records an answer. It leaves the consequences to advance, so that the service is never re-entered.
func (m *member) count(msg Message) {
	a := &m.answers[msg.from]
	a.expires = max(a.expires, msg.sentAt.Add(m.group.Lease))
	if a.durable.before(msg.durable) {
		a.durable = msg.durable
	}
	if m.role == candidate {
		m.store(msg.record)
	} else if m.role == leader && msg.from != m.index {
		t := &m.group.Terms[m.instance.number]
		t.Renewed = max(t.Renewed, msg.sentAt)
	}
}

// advance acts on the answers so far.
func (m *member) advance() {
	switch {
	case !m.hasSupport():
	case m.role == probing:
		m.campaign(candidate, request)
	case m.role == candidate:
		m.lead()
		m.broadcast(request) // the election has used up part of the lease
	default:
		m.instance.reportLogged()
	}
}

func (m *member) lead() {
	g, now := m.group, m.env.Now()
	m.role, m.instance = leader, newInstance(m, len(g.Terms))
	g.Terms = append(g.Terms, servicenode.Term{Member: m.index, Elected: now, Renewed: now})
	m.instance.start()
}

func (m *member) hasSupport() bool {
	now := m.env.Now()
	return m.majority(func(a answer) bool { return now < a.expires })
}

func (m *member) majority(agrees func(answer) bool) bool {
	n := 0
	for _, a := range m.answers {
		if agrees(a) {
			n++
		}
	}
	return n > len(m.answers)/2
}
