package commit_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// The system registrar is 2pl-nowait under the protocol primary. Before its program runs, an attempt has
// the service registry write a record.
func init() {
	p := *txnproto.BuiltinProtocol("2pl-nowait")
	p.Name = "registrar"
	p.System = &commit.System{Commit: &commit.Protocol{
		Name:      "registrar",
		Messages:  []commit.MessageType{{Name: "commit-primary", CPU: true}, {Name: "register"}},
		New:       func(env commit.Env) commit.Role { return &primaryRole{env: env} },
		NewDriver: func() commit.Driver { return &registrarDriver{} },
		Services: func(txnproto.Params) []commit.ServiceType {
			return []commit.ServiceType{{Name: "registry", Count: 1, New: func(env commit.ServiceEnv) commit.Service {
				registries = append(registries, &registry{env: env})
				return registries[len(registries)-1]
			}}}
		},
	}}
	txnproto.Register(&p)
}

const register = commit.FirstKind + 1

var registries []*registry // in order of creation

type registry struct {
	env                        commit.ServiceEnv
	recovered, written, synced int
	timers                     int
}

type registration struct{ reply commit.Message }

func (registration) Bytes() int { return 8 }

func (r *registry) Start(records []commit.Payload) {
	r.recovered = len(records)
	r.env.After(300*time.Millisecond, 0)
}

func (r *registry) Timer(uint64) { r.timers++ }

func (r *registry) Receive(m *commit.Message) {
	r.written++
	r.env.Append(registration{m.Reply(register)})
}

func (r *registry) Logged(p commit.Payload) {
	r.synced++
	r.env.Charge(txnproto.Work{Checks: 1})
	r.env.Send(p.(registration).reply)
}

type registrarDriver struct {
	primaryDriver
	a       commit.Attempt
	waiting bool
}

func (d *registrarDriver) Begin(a commit.Attempt) {
	d.a, d.waiting = a, true
	d.Timer(0)
}

func (d *registrarDriver) Timer(uint64) {
	if d.waiting {
		d.a.SendOutOfBand(commit.Message{Kind: register, To: commit.ServiceAddress(0)})
		d.a.After(d.a.Timeout()/2, 0)
	}
}

func (d *registrarDriver) Reply(a commit.Attempt, m *commit.Message) {
	if m.Kind != register {
		d.primaryDriver.Reply(a, m)
	} else if d.waiting {
		d.waiting = false
		a.Proceed()
	}
}

func (*registrarDriver) Request(commit.Attempt, txnproto.ShardID, []txnproto.Op) commit.Payload {
	return nil
}

func (*registrarDriver) Response(commit.Attempt, txnproto.ShardID, []txnproto.Op, commit.Payload) {}

func runRegistrar(t *testing.T, settings string) *reports.Result {
	t.Helper()
	runs, err := expand("protocol=registrar warmup=0s ops=1 " + settings)
	if err != nil {
		t.Fatal(err)
	}
	registries = nil
	r, err := sim.Run(t.Context(), runs[0], sim.Options{})
	if err != nil || r.Verdict != reports.VerdictOK {
		t.Fatalf("%v: %+v", err, r)
	}
	return r
}

func TestServiceCosts(t *testing.T) {
	r := runRegistrar(t, "clients=1 requests=20 replication=none network=10ms bandwidth=0 fsync=3ms cpu-check=2ms")
	// A round trip, a sync and a check.
	if got := time.Duration(r.Breakdown.Share(wire.PartTimestamp) * float64(r.Latency.MeanNS)); got.Round(time.Millisecond) != 25*time.Millisecond {
		t.Errorf("a call takes %v, want 25ms", got)
	}
	if !slices.ContainsFunc(r.Resources.Messages, func(m result.Traffic) bool { return m.Kind == "register" && m.Count >= 40 && m.Count <= 41 }) {
		t.Errorf("messages: %+v, want 2 of kind register for each request", r.Resources.Messages)
	}
}

func TestServiceKeepsOnlySyncedRecords(t *testing.T) {
	runRegistrar(t, "clients=1 duration=1s fsync=50ms fault=crash:service=registry@25ms+10ms,crash:service=registry@500ms+10ms")
	first, second, third := registries[len(registries)-3], registries[len(registries)-2], registries[len(registries)-1]
	if first.written != 1 || first.synced != 0 || second.recovered != 0 {
		t.Errorf("a crash during the first sync: %+v, then %+v", first, second)
	}
	if second.synced == 0 || third.recovered != second.synced {
		t.Errorf("%d records were synced, and %d recovered", second.synced, third.recovered)
	}
	if second.timers != 1 {
		t.Errorf("%d timers expired after a restart, want only its own", second.timers)
	}
}

func TestServiceTargets(t *testing.T) {
	for settings, want := range map[string]string{
		"protocol=registrar fault=crash:service=registy@1s":          `protocol registrar has no service "registy" (did you mean "registry"?): want one of registry`,
		"protocol=registrar fault=clock-jump:service=registry@1s+1s": "services have no clocks",
		"protocol=2pl fault=crash:service=registry@1s":               "protocol 2pl has no services",
	} {
		if _, err := expand(settings); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", settings, err, want)
		}
	}
}
