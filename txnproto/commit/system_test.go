package commit_test

import (
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// The system greeter is 2pl-nowait under the protocol primary. Before its program runs, an attempt reads
// the clock of shard 1 with an out-of-band message. Each operation then carries a number, which its
// reply must echo.
func init() {
	p := *txnproto.BuiltinProtocol("2pl-nowait")
	p.Name, p.Draws, p.RealTime = "greeter", txnproto.DrawsBegin, false
	p.System = &commit.System{
		Commit: &commit.Protocol{
			Name:      "greeter",
			Messages:  []commit.MessageType{{Name: "commit-primary", CPU: true}, {Name: "greet"}},
			New:       func(env commit.Env) commit.Role { return &greeterRole{primaryRole: primaryRole{env: env}} },
			NewDriver: func() commit.Driver { return &greeterDriver{} },
		},
		Settings: func(txnproto.Params) map[string]string {
			return map[string]string{"timestamps": "clock", "write-path": "buffered"}
		},
	}
	txnproto.Register(&p)
}

const greet = commit.FirstKind + 1

type number uint64

func (number) Bytes() int { return 8 }

type greeterDriver struct {
	primaryDriver
	a       commit.Attempt
	waiting bool
	sent    map[txnproto.ShardID]number
	next    number
}

func (d *greeterDriver) Begin(a commit.Attempt) {
	d.a, d.waiting, d.sent = a, true, map[txnproto.ShardID]number{}
	d.Timer(0)
}

func (d *greeterDriver) Timer(uint64) {
	if d.waiting {
		d.a.SendOutOfBand(commit.Message{Kind: greet})
		d.a.After(d.a.Timeout()/2, 0)
	}
}

func (d *greeterDriver) Reply(a commit.Attempt, m *commit.Message) {
	switch {
	case m.Kind != greet:
		d.primaryDriver.Reply(a, m)
	case d.waiting:
		clock := a.LocalClock()
		if ahead := clock.Sub(txnproto.Timestamp(m.Payload.(number)), clock.Read()); ahead > 2*clock.Skew() {
			panic("a clock is further ahead than the skew allows")
		}
		d.waiting = false
		a.Proceed()
	}
}

func (d *greeterDriver) Request(_ commit.Attempt, to txnproto.ShardID, _ []txnproto.Op) commit.Payload {
	d.next++
	d.sent[to] = d.next
	return d.next
}

func (d *greeterDriver) Response(_ commit.Attempt, from txnproto.ShardID, _ []txnproto.Op, p commit.Payload) {
	if p != d.sent[from] {
		panic("a reply has the wrong payload")
	}
}

type greeterRole struct {
	primaryRole
	echoes []commit.Payload
}

func (r *greeterRole) Receive(m *commit.Message) {
	if m.Kind != greet {
		r.primaryRole.Receive(m)
		return
	}
	out := m.Reply(greet)
	out.Payload = number(r.env.LocalClock().Read())
	r.env.Send(out)
}

func (r *greeterRole) Request(b commit.Branch, p commit.Payload) {
	*txnproto.BySlot(&r.echoes, b.Txn()) = p
}

func (r *greeterRole) Response(b commit.Branch) commit.Payload {
	return *txnproto.BySlot(&r.echoes, b.Txn())
}

func (d *greeterDriver) Stamped(a commit.Attempt) {
	a.Tx().CommitTS = a.LocalClock().Read()
	d.primaryDriver.Stamped(a)
}

func expand(settings string) ([]spec.Run, error) {
	s := spec.New()
	for _, setting := range strings.Fields("distribution=uniform " + settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := s.Set(name, value); err != nil {
			return nil, err
		}
	}
	return s.Expand()
}

func TestSystemFixesItsSettings(t *testing.T) {
	for _, c := range []struct{ settings, want string }{
		{"protocol=greeter", "greeter"},
		{"protocol=greeter clock-skew=0s,1ms", "greeter --clock-skew 0s; greeter --clock-skew 1ms"},
		{"protocol=greeter timestamps=clock", "greeter"},
		{"protocol=greeter,occ write-path=immediate,buffered", "greeter; occ; occ --write-path buffered"},
		{"protocol=occ,greeter clock-skew=1ms,2ms", "occ; greeter --clock-skew 1ms; greeter --clock-skew 2ms"},
		{"protocol=greeter timestamps=oracle", "timestamps: oracle cannot be used with protocol greeter, which always has timestamps clock: leave it out"},
		{"protocol=greeter oracle-service=1ms", "oracle-service: 1ms has no effect with protocol greeter, which always has timestamps clock: leave it out"},
		{"protocol=greeter commit=parallel", "commit: parallel cannot be used with protocol greeter, which always has its own commit protocol: leave it out"},
	} {
		runs, err := expand(c.settings)
		var got []string
		for _, r := range runs {
			got = append(got, strings.NewReplacer("simulate run --protocol ", "", " --distribution uniform", "").Replace(r.Command()))
			text, _ := r.MarshalJSON()
			var again spec.Run
			if err := again.UnmarshalJSON(text); err != nil || again.Command() != r.Command() || again.WritePath != r.WritePath || again.Timestamps != r.Timestamps {
				t.Errorf("%s: %s does not survive JSON: %v", c.settings, text, err)
			}
		}
		if err != nil {
			got = []string{err.Error()}
		}
		if strings.Join(got, "; ") != c.want {
			t.Errorf("%s: got %q, want %q", c.settings, got, c.want)
		}
	}
}

func TestInterceptor(t *testing.T) {
	for _, settings := range []string{
		"replication=quorum requests=200", "replication=quorum requests=200 pipeline=true logic=node scan=0.2",
		"duration=4s think=50ms election-timeout=200ms rpc-timeout=100ms fault=crash:leader1@500ms+2s",
	} {
		runs, err := expand("protocol=greeter clients=4 keys=100 ops=3 warmup=0s " + settings)
		if err != nil {
			t.Fatal(err)
		}
		r, err := sim.Run(t.Context(), runs[0], sim.Options{})
		if err != nil || r.Verdict != reports.VerdictOK || r.Committed < 200 {
			t.Errorf("%s: %v: %+v", settings, err, r)
		}
	}
}

// The out-of-band message before the program takes one round trip, which counts as waiting for a
// timestamp.
func TestBeginCountsAsTimestamp(t *testing.T) {
	runs, err := expand("protocol=greeter clients=1 requests=20 warmup=0s replication=none network=10ms bandwidth=0")
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.Run(t.Context(), runs[0], sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if got := time.Duration(r.Breakdown.Share(wire.PartTimestamp) * float64(r.Latency.MeanNS)); got.Round(time.Millisecond) != 20*time.Millisecond {
		t.Errorf("timestamp: %v, want 20ms", got)
	}
}
