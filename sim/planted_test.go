package sim

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"interleave/nodes"
	"interleave/reports"
	"interleave/reports/analysis/checklist"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// plantedBugs has a bug for each check and each law of a result. A bug is a broken protocol, which the external
// tests of this package register, or a function that tampers with the engine.
var plantedBugs = []struct {
	check, bug, settings, protocol string
	plant                          func(*run)
}{
	{check: result.IsolationCheck, bug: "reads take no locks", settings: "keys=6 ops=4 read=0.7 update=0.3", protocol: "broken-data-exempt"},
	{check: result.InvariantCheck, bug: "writes have wrong amounts", settings: "workload=bank", protocol: "broken-data-operand"},
	{check: result.ReadsCheck, bug: "scans omit rows", settings: "scan=1", protocol: "broken-data-short-scan"},
	{check: checklist.WritesCheck, bug: "the workspace is overwritten", settings: "update=1", protocol: "broken-data-workspace"},
	{check: checklist.AtomicityCheck, bug: "some writes are dropped", settings: "update=1", protocol: "broken-data-early-drop"},
	{check: checklist.DurabilityCheck, bug: "a new leader drops writes", settings: plantedFailover, protocol: "failover-drops-write"},
	{check: result.ProgressCheck, bug: "a new leader grants nothing", settings: plantedFailover, protocol: "failover-blocks"},
	{
		check: checklist.StalenessCheck, bug: "snapshots come from slow clocks", protocol: "broken-fresh-si",
		settings: "keys=100 ops=2 read=0.7 update=0.3 clients=16 duration=150ms timestamps=clock clock-skew=15ms",
	},
	{check: checklist.ExactlyOnceCheck, bug: "entries are installed twice", settings: "update=1", plant: func(r *run) {
		r.cluster.Config().Installs = repeatedInstalls{r}
	}},
	{check: result.ReplicasCheck, bug: "a follower loses its state", settings: "replication=raft update=1", plant: midway(func(r *run) {
		leader, _ := r.cluster.Leader(0)
		r.cluster.Machine(0, (leader+1)%3)
	})},
	{check: result.CostCheck, bug: "charges are forgotten", plant: midway(func(r *run) { r.cluster.ResetStats() })},

	{check: result.LawRequestParts, bug: "replies omit their CPU time", plant: onReplies(func(m *wire.Message) { m.Parts[wire.PartCPUService] = 0 })},
	{check: result.LawRequestParts, bug: "replies omit their network time", plant: onReplies(func(m *wire.Message) { m.Flight = 0 })},
	{check: result.LawRequestParts, bug: "log writes count twice", settings: "update=1", plant: onReplies(func(m *wire.Message) { m.Parts[wire.PartDisk] *= 2 })},
	{check: result.LawRequestParts, bug: "commit calls are not charged", settings: "update=1", plant: onReplies(func(m *wire.Message) {
		if m.Kind == wire.MsgOutcome {
			m.OpSeq-- // the client accepts the outcome, but takes it for the reply to an earlier call
		}
	})},
	{check: result.LawLockWaits, bug: "network time counts as lock wait", plant: onReplies(func(m *wire.Message) {
		m.Parts[wire.PartLockWait], m.Flight = m.Flight, 0
	})},
	{check: result.LawTotalParts, bug: "a request has no breakdown", plant: midway(reportPhantomRequest)},
	{check: result.ClientsLaw(1, 1, 1).Name, bug: "a request has no client", plant: midway(reportPhantomRequest)},
	{check: "finished attempts = aborted + committed + rolled back", bug: "a request has no attempt", plant: midway(reportPhantomRequest)},
	{check: result.UtilisationLaw(0, 0).Name, bug: "CPU work has no owner", plant: midway(func(r *run) { r.cluster.CPU(0).Submit(time.Microsecond) })},
}

const plantedFailover = "replication=raft update=1 ops=1 think=5ms election-timeout=100ms rpc-timeout=20ms fault=crash:leader0@200ms+100ms duration=600ms"

// tamperingClients changes each message before its client receives it.
type tamperingClients struct {
	nodes.Clients
	tamper func(*wire.Message)
}

func (c tamperingClients) Deliver(m *wire.Message) {
	c.tamper(m)
	c.Clients.Deliver(m)
}

func onReplies(tamper func(*wire.Message)) func(*run) {
	return func(r *run) { r.cluster.SetClients(tamperingClients{r.clients, tamper}) }
}

// repeatedInstalls reports the writes of each log entry a second time.
type repeatedInstalls struct{ *run }

func (r repeatedInstalls) Installed(shard txnproto.ShardID, index uint64, txn txnproto.TxnID, puts []txnproto.Put) {
	r.run.Installed(shard, index, txn, puts)
	r.run.Installed(shard, index, txn, puts)
}

// midway returns a bug that strikes once, after 20 requests.
func midway(strike func(*run)) func(*run) {
	return func(r *run) {
		next := r.clients.OnRequestEnd
		r.clients.OnRequestEnd = func(ended uint64) {
			if ended == 20 {
				strike(r)
			}
			next(ended)
		}
	}
}

func reportPhantomRequest(r *run) {
	now := r.loop.Now()
	r.collector.RequestArrived(now)
	r.collector.RequestEnded(&client.RequestRecord{Attempts: 1, Arrival: now, End: now + 1})
}

// failedChecks reports for each check and law of a short run whether it has failed. Later settings override earlier ones.
func failedChecks(t *testing.T, settings string, plant func(*run)) (map[string]bool, *reports.Result) {
	t.Helper()
	values := map[string]string{}
	for setting := range strings.FieldsSeq("protocol=2pl-nowait distribution=uniform replication=quorum clients=4 warmup=0s duration=60ms " + settings) {
		name, value, _ := strings.Cut(setting, "=")
		values[name] = value
	}
	s := spec.New()
	for name, value := range values {
		if err := s.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	res, err := Run(t.Context(), runs[0], WithShortPilot(Options{plantBug: plant}))
	if err != nil {
		t.Fatal(err)
	}
	failed := map[string]bool{}
	for _, c := range res.Checks {
		failed[c.Name] = c.Status == result.CheckFailed
	}
	for _, l := range res.Laws {
		failed[l.Name] = !l.OK
	}
	return failed, res
}

func TestEveryCheckCanFail(t *testing.T) {
	planted, passes := map[string]bool{}, map[string]bool{}
	for _, b := range plantedBugs {
		planted[b.check] = true
	}
	for _, b := range plantedBugs {
		t.Run(b.bug, func(t *testing.T) {
			if !passes[b.settings] {
				if _, sound := failedChecks(t, b.settings, nil); sound.Verdict != reports.VerdictOK {
					t.Fatalf("without the bug: %s: %s", sound.Verdict, sound.Why)
				}
				passes[b.settings] = true
			}
			if b.protocol != "" {
				b.settings += " protocol=" + b.protocol
			}
			failed, res := failedChecks(t, b.settings, b.plant)
			if !failed[b.check] || res.Verdict == reports.VerdictOK {
				t.Errorf("the check %q has not failed; verdict %s: %s", b.check, res.Verdict, res.Why)
			}
			for check := range failed {
				if !planted[check] {
					t.Errorf("the check %q has no planted bug", check)
				}
			}
		})
	}

	// The manual's table is generated from the source, so it also has the checks that none of these runs makes.
	page, err := os.ReadFile("../docs/reference/checks.md")
	if err != nil {
		t.Fatal(err)
	}
	table := regexp.MustCompile(`(?s)Generated \(checks\).*?End of`).Find(page)
	rows := regexp.MustCompile("(?m)^\\| `(.*?)`").FindAllSubmatch(table, -1)
	if len(rows) == 0 {
		t.Error("the manual lists no checks")
	}
	for _, row := range rows {
		if !planted[string(row[1])] {
			t.Errorf("the check %q has no planted bug", row[1])
		}
	}
}

func TestCheckThatCannotFailIsNotListed(t *testing.T) {
	for settings, check := range map[string]string{
		"replication=raft replicas=1":          result.ReplicasCheck,
		"protocol=slog":                        result.ReplicasCheck, // in a single region
		"insert=0.5 workload-param=delete=0.5": result.InvariantCheck,
	} {
		failed, _ := failedChecks(t, settings, nil)
		if _, listed := failed[check]; listed {
			t.Errorf("%s: the check %q is listed", settings, check)
		}
	}
}
