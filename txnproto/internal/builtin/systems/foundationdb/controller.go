package foundationdb

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

const (
	pingsPerTimeout = 2
	// silentPings in a row mark a machine as down.
	silentPings = 2 * pingsPerTimeout
)

// coordinatedState is the cluster controller's record.
type coordinatedState struct {
	epoch int         // the newest that a recovery has used
	gen   *generation // the newest that may have accepted commits
}

func (s coordinatedState) Bytes() int { return 8 + s.gen.Bytes() }

type phase uint8

// A recovery goes through the phases in order, and starts again if a machine fails or returns.
const (
	waitingForMachines phase = iota
	lockingState
	lockingLogs
	recruitingLogs
	writingState
	acceptingCommits
)

// clusterController detects failures, and replaces the whole transaction system after each.
type clusterController struct {
	commit.ServiceEnv
	state   coordinatedState // as last written
	phase   phase
	members []int // as in generation, now
	silence []int // unanswered pings, by service

	published *generation
	committed []txnproto.TxnID // each client's latest before it; see generationReply

	next      *generation
	recovered *logState
	pending   []txnproto.ShardID // the logs that owe an answer in this phase
	ticks     int
}

func newClusterController(env commit.ServiceEnv) commit.Service {
	return &clusterController{ServiceEnv: env}
}

func (c *clusterController) Start(records []commit.Payload) {
	first := firstGeneration(c.Setting().Params)
	c.state, c.published, c.phase = coordinatedState{first.epoch, first}, first, acceptingCommits
	if len(records) > 0 {
		c.state = records[0].(coordinatedState)
	}
	declared, stateless := countMachines(c.Setting().Params)
	machines := declared + stateless*c.ServiceEnv.(commit.SpareEnv).SpareSets()
	c.members, c.silence = make([]int, machines), make([]int, machines)
	copy(c.members, c.state.gen.members)
	if c.Restarts() > 0 {
		c.recover()
	}
	if c.MayFail() {
		c.Timer(0)
	}
}

func (c *clusterController) Timer(uint64) {
	before := slices.Clone(c.activeMembers())
	for i := 1; i < len(c.members); i++ {
		if c.silence[i]++; c.silence[i] > silentPings {
			c.members[i] = down
		}
	}
	if c.ticks++; !slices.Equal(before, c.activeMembers()) {
		c.recover()
	} else if c.ticks%pingsPerTimeout == 0 {
		c.callLogs()
	}
	c.pingAll()
	c.After(c.Timeout()/pingsPerTimeout, 0)
}

// activeMembers leaves out the spares that are not needed. Their failures cause no recovery.
func (c *clusterController) activeMembers() []int {
	_, end := activeZone(c.Setting().Params, c.members)
	return c.members[:end]
}

func (c *clusterController) pingAll() {
	for i := 1; i < len(c.members); i++ {
		c.Send(commit.Message{Kind: ping, To: commit.ServiceAddress(i), Payload: c.published})
	}
}

func (c *clusterController) Receive(m *commit.Message) {
	switch m.Kind {
	case pong:
		i, n := commit.ServiceIndex(m.From), int(m.Payload.(restarts))
		if c.silence[i] = 0; n > c.members[i] {
			if c.members[i] = n; i < len(c.activeMembers()) {
				c.recover()
			}
		}
	case getGeneration:
		reply := generationReply{generation: c.published}
		if int(m.Tx.Client) < len(c.committed) {
			reply.committed = c.committed[m.Tx.Client]
		}
		answer(c, m, reply)
	default:
		expected := m.Kind == logLocked && c.phase == lockingLogs || m.Kind == logRecruited && c.phase == recruitingLogs
		if i := slices.Index(c.pending, m.From); expected && i >= 0 && headerOf(m).epoch == c.next.epoch {
			c.pending = slices.Delete(c.pending, i, i+1)
			c.onLog(m)
		}
	}
}

// recover starts a recovery. It needs one log of the last generation, and machines for the next.
func (c *clusterController) recover() {
	c.phase, c.next, c.recovered = waitingForMachines, recruit(c.Setting().Params, c.members), nil
	c.pending = slices.DeleteFunc(slices.Clone(c.state.gen.logs), func(log txnproto.ShardID) bool { return c.members[commit.ServiceIndex(log)] == down })
	if c.next == nil || len(c.pending) == 0 {
		return
	}
	c.state.epoch++
	c.phase, c.next.epoch = lockingState, c.state.epoch
	c.Checkpoint(c.state)
}

func (c *clusterController) Logged(r commit.Payload) {
	switch {
	case r != c.state: // of an abandoned recovery
	case c.phase == lockingState:
		c.phase, c.ticks = lockingLogs, 0
		c.callLogs()
	case c.phase == writingState:
		c.phase, c.published, c.committed = acceptingCommits, c.next, c.recovered.committed
		recoveries.Add(c.Stats(), 1)
		c.pingAll()
	}
}

func (c *clusterController) callLogs() {
	for _, log := range c.pending {
		if c.phase == lockingLogs {
			c.Send(commit.Message{Kind: lockLog, To: log, Payload: header{epoch: c.next.epoch}, Series: uint64(c.next.epoch)})
		} else if c.phase == recruitingLogs {
			c.Send(commit.Message{Kind: recruitLog, To: log, Payload: c.recovered, Series: uint64(c.next.epoch)})
		}
	}
}

func (c *clusterController) onLog(m *commit.Message) {
	if s, ok := m.Payload.(*logState); ok && (c.recovered == nil || s.version < c.recovered.version) {
		c.recovered = s
	}
	switch {
	case len(c.pending) > 0:
	case c.phase == lockingLogs:
		c.next.start = c.recovered.version + lifetime(c.Setting().Params) + 1
		c.recovered = c.recovered.clone()
		c.recovered.version = c.next.start
		c.phase, c.pending, c.ticks = recruitingLogs, slices.Clone(c.next.logs), 0
		c.callLogs()
	default:
		c.phase, c.state.gen = writingState, c.next
		c.Checkpoint(c.state)
	}
}
