package eventrun_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/experiments/eventrun"
	"interleave/internal/kernel/fault"
	"interleave/internal/testutil/suite"
	"interleave/nodes/runevent"
	"interleave/reports"
	"interleave/reports/analysis/replay"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// runOfFlags returns the only run of a command line whose values have no spaces.
func runOfFlags(flags string) (spec.Run, error) {
	s := spec.New()
	for _, flag := range strings.Split(" "+strings.TrimPrefix(flags, "simulate run "), " --")[1:] {
		name, value, ok := strings.Cut(flag, " ")
		if !ok {
			name, value, _ = strings.Cut(flag, "=")
		}
		if err := s.Add(name, cmp.Or(strings.Trim(value, "'"), "true")); err != nil {
			return spec.Run{}, err
		}
	}
	runs, err := s.Expand()
	if err != nil || len(runs) != 1 {
		return spec.Run{}, fmt.Errorf("%s: %d runs: %w", flags, len(runs), err)
	}
	return runs[0], nil
}

// withPlan returns a run with the given faults, and timeouts that let it recover from them quickly.
func withPlan(t *testing.T, flags string, faults ...string) spec.Run {
	t.Helper()
	s, err := runOfFlags(flags)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := fault.Parse(cmp.Or(strings.Join(faults, ","), fault.None))
	if err != nil {
		t.Fatal(err)
	}
	s.ElectionTimeout, s.RPCTimeout = 200*time.Millisecond, 200*time.Millisecond
	return eventrun.WithFaults(s, plan)
}

func recordEvents(t *testing.T, s spec.Run) (*runevent.Recording, *reports.Result) {
	t.Helper()
	recording, result, err := eventrun.Record(t.Context(), s, eventrun.DefaultLimit)
	if err != nil || recording.LimitReached {
		t.Fatalf("%s: error %v, or too many events", s.Command(), err)
	}
	return recording, result
}

// runCommandOf executes the command of s without a listener, and returns its result and its history.
func runCommandOf(t *testing.T, s spec.Run) (*reports.Result, outcomes) {
	t.Helper()
	s, err := runOfFlags(s.Command())
	if err != nil {
		t.Fatal(err)
	}
	var file bytes.Buffer
	result, err := sim.Run(t.Context(), s, sim.Options{History: &file})
	if err != nil {
		t.Fatal(err)
	}
	history, err := readOutcomes(file.Bytes())
	if err != nil {
		t.Fatal(err)
	}
	return result, history
}

// sameResult checks that two results are equal in every field, including the digests. A command omits the defaults that were
// given, so the results may have different requests.
func sameResult(a, b *reports.Result) error {
	x, errX := json.Marshal(a.AskedFor(b.Settings().Request))
	y, errY := json.Marshal(b)
	if !bytes.Equal(x, y) {
		return fmt.Errorf("the results differ; their digests are %s and %s", a.Digest, b.Digest)
	}
	return cmp.Or(errX, errY)
}

func oneOf[T any](r *rand.Rand, values ...T) T { return values[r.IntN(len(values))] }

// drawCluster returns the flags of a random run that events cover, and its number of nodes.
func drawCluster(t *testing.T, r *rand.Rand) (flags string, nodes int) {
	for range 100 {
		nodes = 1 + r.IntN(5)
		flags = fmt.Sprintf("--protocol %s --commit %s --workload %s --distribution uniform --keys 12 --clients 4 --network 5ms "+
			"--duration 2s --warmup 0s --nodes %d --shards %d %s --seed %d%s",
			oneOf(r, "2pl", "to", "occ", oneOf(r, txnproto.Protocols()...).Name, oneOf(r, txnproto.Protocols()...).Name),
			oneOf(r, "two-phase", "parallel", "coordinator-log"), oneOf(r, "bank", "bank", "ycsb --ops 3"), nodes, 2+r.IntN(3),
			oneOf(r, "--replication none", fmt.Sprint("--replicas ", nodes), fmt.Sprint("--replicas ", min(nodes, 3)), fmt.Sprint("--replicas ", 1+r.IntN(nodes))),
			1+r.IntN(1000), oneOf(r, "", "", " --leader-sync parallel", " --write-path buffered", " --read-path read-index", " --timestamps clock"))
		if s, err := runOfFlags(flags); err == nil {
			if s = eventrun.WithFaults(s, nil); eventrun.Check(&s) == nil {
				return flags, nodes
			}
		}
	}
	t.Fatalf("no covered run was drawn; the last was %s", flags)
	return "", 0
}

// checkRandomPlan adds a random fault to a random plan of up to two, and checks the properties of the new run.
func checkRandomPlan(t *testing.T, seed uint64) {
	r := rand.New(rand.NewPCG(seed, 0))
	flags, nodes := drawCluster(t, r)
	var faults []string
	var at time.Duration
	for range 1 + r.IntN(3) {
		at = time.Duration(r.Int64N(int64(1500 * time.Millisecond)))
		lasts := oneOf(r, 3*time.Millisecond, 50*time.Millisecond, 300*time.Millisecond, 700*time.Millisecond)
		faults = append(faults, fmt.Sprintf("%s:n%d@%dns+%v", oneOf(r, "crash", "partition", "pause"), 1+r.IntN(nodes), at, lasts))
	}
	old, s := withPlan(t, flags, faults[:len(faults)-1]...), withPlan(t, flags, faults...)
	t.Log(s.Command())
	before, _ := recordEvents(t, old)
	after, result := recordEvents(t, s)
	unheard, history := runCommandOf(t, s)
	logs, err := committedEntries(after)
	if err := errors.Join(err, samePast(before, after, at), oneLeaderPerTerm(after), sameOutcomes(after, logs, history), sameResult(result, unheard), wellFormed(after)); err != nil {
		t.Error(err)
	}
	// A weak isolation level may break the workload's invariant, with or without a fault.
	permitted := result.Verdict == reports.VerdictInvariant && !strings.HasSuffix(result.Isolation.Promised, "serializable")
	if result.Verdict.Failed() && !permitted || len(history.committed) == 0 {
		t.Errorf("%d commits, verdict %s: %s", len(history.committed), result.Verdict, result.Why)
	}
}

func TestEventsOfRandomPlans(t *testing.T) {
	for seed := range suite.Choose[uint64](t, 4, 100) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { checkRandomPlan(t, seed) })
	}
}

const bankCluster = "--protocol 2pl --workload bank --distribution uniform --keys 12 --clients 4 --network 5ms --duration 1s"

// tampered returns a copy of r in which change has replaced the last fact of type F that it accepts.
func tampered[F runevent.Fact](t *testing.T, r *runevent.Recording, change func(*F) bool) *runevent.Recording {
	t.Helper()
	c := *r
	c.Events = slices.Clone(r.Events)
	for i, e := range slices.Backward(c.Events) {
		if f, ok := e.Fact.(F); ok && change(&f) {
			c.Events[i].Fact = f
			return &c
		}
	}
	t.Fatal("no event to change")
	return nil
}

func TestEventChecksCanFail(t *testing.T) {
	s := withPlan(t, bankCluster, "crash:n1@300ms+300ms")
	r, result := recordEvents(t, s)
	_, history := runCommandOf(t, s)
	earlier, earlierResult := recordEvents(t, withPlan(t, bankCluster, "crash:n1@290ms+300ms"))
	logs, _ := committedEntries(r)
	logError := func(r *runevent.Recording) error { _, err := committedEntries(r); return err }
	for _, c := range []struct {
		want string
		err  error
	}{
		{"the past before 300ms differs", samePast(r, earlier, 300*time.Millisecond)},
		{"the results differ", sameResult(result, earlierResult)},
		{"term 2 of s1 has two leaders", oneLeaderPerTerm(tampered(t, r, func(f *runevent.RoleChanged) bool {
			f.Term = 2
			return f.Role == runevent.Leader
		}))},
		{"in place of the committed entry", logError(tampered(t, r, func(f *runevent.EntryAppended) bool {
			f.Entry.Txn++
			return f.Entry.Index == 5
		}))},
		{"replicas have synced", logError(&runevent.Recording{Cluster: r.Cluster, Events: slices.DeleteFunc(slices.Clone(r.Events), func(e runevent.Event) bool {
			_, ok := e.Fact.(runevent.LogSynced)
			return ok
		})})},
		{"removes the committed entry 4", logError(&runevent.Recording{Cluster: r.Cluster, Events: append(slices.Clip(r.Events), runevent.Event{Fact: runevent.LogTruncated{Last: 3}})})},
		{"the client of", sameOutcomes(tampered(t, r, func(f *runevent.AttemptEnded) bool {
			f.Outcome = txnproto.Committed + txnproto.Aborted - f.Outcome
			return true
		}), logs, history)},
		{"is shown the outcome aborted for", sameOutcomes(tampered(t, r, func(f *runevent.DoubtEnded) bool {
			committed := f.Outcome == txnproto.Committed
			f.Outcome = txnproto.Aborted
			return committed
		}), logs, history)},
		{"no log shows", sameOutcomes(r, nil, history)},
		{"a wait does not end", wellFormed(tampered(t, r, func(f *runevent.WaitEnded) bool { f.Txn = 0; return true }))},
	} {
		if c.err == nil || !strings.Contains(c.err.Error(), c.want) {
			t.Errorf("got %v, want an error with %q", c.err, c.want)
		}
	}
}

// A coordinator crashes just before its decision is on its disk, or just after its followers have it.
func TestEventsOfACoordinatorCrash(t *testing.T) {
	for _, c := range []struct {
		name, flags string
		after       runevent.MessageKind // the crash follows this message, or else the start of the log write
		outcome     txnproto.Outcome
		newNode     bool
	}{
		{"before the decision is logged", "", "", txnproto.Aborted, true},
		{"after it is replicated", "", runevent.AppendReply, txnproto.Committed, true},
		{"without replicas", " --replication none", "", txnproto.Aborted, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			healthy, _ := recordEvents(t, withPlan(t, bankCluster+c.flags))
			doubts := replay.IntervalsOf(healthy).Doubts
			if i := slices.IndexFunc(doubts, func(d replay.Doubt) bool { return d.Overdue || len(d.Causes) > 0 }); i >= 0 {
				t.Errorf("a doubt is disturbed without a fault: %+v", doubts[i])
			}
			txn, coordinator := doubts[0].Txn, doubts[0].Resolver
			events := healthy.Events[slices.IndexFunc(healthy.Events, func(e runevent.Event) bool {
				return e.Fact == runevent.EntryProposed{Replica: coordinator.Replica, Kind: runevent.EntryCommit, Txn: txn}
			}):]
			if c.after != "" {
				events = events[slices.IndexFunc(events, func(e runevent.Event) bool {
					m, ok := e.Fact.(runevent.MessageSent)
					return ok && m.Kind == c.after && m.To.Replica == coordinator.Replica
				}):]
			}
			crash := events[0].At + 1
			r, _ := recordEvents(t, withPlan(t, bankCluster+c.flags, fmt.Sprintf("crash:%v@%dns+700ms", coordinator.Node, crash)))
			in := replay.IntervalsOf(r)
			d := in.Doubts[0]
			if d.Txn != txn || d.Outcome != c.outcome || d.Presumed != (c.outcome == txnproto.Aborted) || in.Attempt(txn).Outcome != c.outcome || !slices.Equal(d.Causes, []int{0}) {
				t.Errorf("got %+v, want %v %v after fault 0", d, txn, c.outcome)
			}
			by := d.Resolver
			if by.Term <= coordinator.Term || (by.Node != coordinator.Node) != c.newNode || by.Begin >= by.Serving || by.Serving > d.DecidedAt || (d.End < in.Faults[0].End) != c.newNode {
				t.Errorf("resolved at %v by %+v, after the crash of %+v at %v", d.End, by, coordinator, crash)
			}
			state := replay.StateAt(r, crash+100*time.Millisecond)
			if held := state.Of(d.Holders[0].Replica).InDoubt; len(held) == 0 || held[0].Txn != txn || len(held[0].Writes) != 1 || state.Of(coordinator.Replica).Role != runevent.Down {
				t.Errorf("during the crash, the state is %+v", state)
			}
		})
	}
}

// The new leader's probe, the participant's inquiry and the answer take at most three network delays of 5 ms. The inquiry
// can overtake the reply to the probe, from which the new leader learns who leads the participant.
func TestNewLeaderAnswersTheFirstInquiry(t *testing.T) {
	healthy, _ := recordEvents(t, withPlan(t, bankCluster))
	for _, d := range replay.IntervalsOf(healthy).Doubts[:6] {
		crash := fmt.Sprintf("crash:%v@%dns+3s", d.Resolver.Node, d.Begin+1)
		r, _ := recordEvents(t, withPlan(t, strings.Replace(bankCluster, "--duration 1s", "--duration 3s", 1), crash))
		doubts := replay.IntervalsOf(r).Doubts
		after := doubts[slices.IndexFunc(doubts, func(o replay.Doubt) bool { return o.Txn == d.Txn })]
		if took := after.End - after.Resolver.Serving; took < 0 || took > 20*time.Millisecond {
			t.Errorf("%s: %v is in doubt until %v after the new leader serves", crash, d.Txn, took)
		}
	}
}

func TestEventLimit(t *testing.T) {
	s := withPlan(t, bankCluster, "crash:n1@300ms+300ms")
	all, want := recordEvents(t, s)
	const limit = 1000
	some, got, err := eventrun.Record(t.Context(), s, limit)
	if err != nil {
		t.Fatal(err)
	}
	if !some.LimitReached || len(some.Events) != limit || some.End != all.Events[limit].At || all.End != s.Duration {
		t.Errorf("%d events until %v, LimitReached %v; without a limit until %v", len(some.Events), some.End, some.LimitReached, all.End)
	}
	if err := errors.Join(samePast(some, all, some.End), sameResult(got, want)); err != nil {
		t.Error(err)
	}
}

func TestRunsThatEventsDoNotCover(t *testing.T) {
	for flags, want := range map[string]eventrun.Gap{
		"--protocol percolator":                     eventrun.OwnCommit,
		"--protocol 2pl --replication quorum":       eventrun.NoRaft,
		"--protocol 2pl --logic node":               eventrun.StoredProcedures,
		"--protocol si --timestamps oracle":         eventrun.Oracle,
		"--protocol 2pl --fault slow-disk:n1@1s+1s": eventrun.OtherFault,
	} {
		s, err := runOfFlags(flags + " --distribution uniform")
		if err != nil {
			t.Fatal(err)
		}
		_, _, err = eventrun.Record(t.Context(), s, 1)
		if u, ok := errors.AsType[*eventrun.Uncovered](err); !ok || u.Gap != want {
			t.Errorf("%s: got %v, want the gap %s", flags, err, want)
		}
	}
}
