package measure

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/names"
	"interleave/internal/base/registry"
	"interleave/internal/base/surge"
	"interleave/internal/kernel/rng"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/execmode"
)

// The defaults that differ from those of simulate run. The delays let two cores run the default cluster with CPU time to
// spare. Nodes that have joined from other machines get none.
const (
	DefaultProtocols = "2pl,to,occ"
	DefaultNetwork   = "lognormal:2ms,0.1"
	DefaultFsync     = "lognormal:10ms,0.3"
	DefaultDuration  = 10 * time.Second
	// The warm-up is this part of the duration.
	warmupDivisor = 10
)

// Limits of a measured run.
const (
	maxClients = 10_000  // clients of a measured run
	maxRate    = 100_000 // arrivals per second of a measured run, including its surges
	maxNodes   = 32      // nodes of a measured run
	maxShards  = 64      // shards of a measured run
)

// Every setting is in one of these lists, or else must have its default. A new setting is thus refused until the
// cluster implements it.
var (
	// effective settings apply to both sides. The function check refuses some of their values.
	effective = strings.Fields(`protocol param workload workload-param mix distribution theta keys ops read update rmw insert scan
		classes ycsb-file clients pipeline priority think retry backoff backoff-max jitter max-attempts fresh-keys timer-slack
		shards replicas machines replication commit placement leaders followers client-zones network fsync log-batch
		rpcs-in-flight gc-interval failure-detection election-timeout lease requests duration warmup extend start-spread seed
		starvation-after starvation-rule starvation-attempts history rate add-clients max-open mpl mpl-keep deadline fault
		admission-order backoff-factor attempt-timeout`)
	// modelCosts describe hardware, of which the cluster has its own.
	modelCosts = strings.Fields(`cpus cpu-op cpu-row cpu-commit cpu-check cpu-step cpu-message cpu-wakeup cpu-apply bandwidth disk-bandwidth
		shared-cpus cpu-log log-syncs disk-sync`)
	// predictionOnly settings are reported as not applying to the measurement.
	predictionOnly = slices.Concat(modelCosts, strings.Fields(`serve latch batch-checks retry-discount local-latency initial-leaders
		rpc-timeout shorten run-length max-virtual-time check-window`))
)

const noFailures = "a real run ends at its first failure"

// reasons say why the settings with these names are refused.
var reasons = []struct{ settings, why string }{
	{"check", "every real run is checked"},
	{"crash", noFailures},
	{"timestamps", "the clients' process is the timestamp counter"},
	{"per-client dedicated-clients retry-buffer", "each client serves one request at a time, of any class, until the run ends"},
	{"logic write-path read-path", "the clients send each operation to its leader"},
	{"leader-sync log-writes", "the log is that of hashicorp/raft"},
	{"page-io", "the rows are in memory"},
	{"phases", "a measurement is interleaved in slices, which need a steady workload"},
	{"precision", "a real run has a fixed length"},
	{"data-dir", "only a command line may choose where a node writes"},
}

// Expand gives s the defaults of a measurement, and returns its runs. local says that all nodes share this machine.
func Expand(s *spec.Spec, local bool) ([]spec.Run, error) {
	isGiven := func(name string) bool {
		return s.Texts(name) != nil || slices.Contains(s.Provenance().Conditional, name)
	}
	setDefault := func(name, value string) error {
		if isGiven(name) {
			return nil
		}
		return s.Set(name, value)
	}
	// The first expansion finds the settings that are refused, before a default can conflict with them.
	if err := chooseProtocols(s); err != nil {
		return nil, err
	}
	runs, err := s.Expand()
	for i := 0; err == nil && i < len(runs); i++ { // A protocol that is refused would give its log to its rivals.
		err = checkProtocol(&runs[i])
	}
	for i := 0; err == nil && i < len(runs); i++ {
		err = check(s, &runs[i])
	}
	if err != nil {
		return nil, err
	}
	network, fsync := DefaultNetwork, DefaultFsync
	if !local {
		network, fsync = "0s", "0s"
	}
	err = errors.Join(setDefault("network", network), setDefault("fsync", fsync))
	const defaultWindow = DefaultDuration - DefaultDuration/warmupDivisor
	duration, firstSurge := DefaultDuration, surge.Forever
	for i := range runs {
		if runs[i].AddsClients() { // The prediction must have the clients of the real run.
			err = errors.Join(err, s.Set("add-clients", "false"))
		}
		duration = max(duration, runs[i].Duration) // The default of simulate run covers the surges and the recovery.
		plan, _ := runs[i].Faults().Plan()         // check has validated it.
		for _, f := range plan {
			firstSurge = min(firstSurge, f.At)
		}
	}
	needsDuration := !isGiven("duration") && !s.GivenFor(&runs[0], "requests")
	switch {
	case needsDuration && isGiven("warmup"):
		err = errors.Join(err, setDependent(s, s.Texts("conditional"), runs, "duration", "warmup", func(r *spec.Run) string { return max(r.Warmup+defaultWindow, r.Duration).String() }))
	case needsDuration:
		err = errors.Join(err, s.Set("duration", duration.String()))
	}
	if !isGiven("warmup") {
		// The window must include the surges, and some time before them.
		warmup := func(r *spec.Run) string {
			return min(cmp.Or(r.Duration, DefaultDuration)/warmupDivisor, firstSurge/2).String()
		}
		err = errors.Join(err, setDependent(s, s.Texts("conditional"), runs, "warmup", "duration", warmup))
	}
	if err != nil {
		return nil, err
	}
	return s.Expand()
}

// chooseProtocols applies the default, and narrows all to the protocols that can be measured.
func chooseProtocols(s *spec.Spec) error {
	all := spec.New()
	switch err := all.Set("protocol", "all"); {
	case s.Get("protocol") == all.Get("protocol"):
		return s.Set("protocol", strings.Join(protocols(), ","))
	case s.Texts("protocol") == nil && s.Texts("rows") == nil:
		return s.Set("protocol", DefaultProtocols)
	default:
		return err
	}
}

// protocols returns the names of those that can be measured.
func protocols() (supported []string) {
	for _, p := range txnproto.AllProtocols() {
		if whyUnsupported(p) == "" {
			supported = append(supported, p.Name)
		}
	}
	return supported
}

// Notes reports the settings of s that do not apply to the cluster.
func Notes(s *spec.Spec, runs []spec.Run) (notes []string) {
	var flags []string
	for _, name := range predictionOnly {
		if !s.AtDefault(name) || s.Provenance().Rows.Set(name) {
			flags = append(flags, "--"+name)
		}
	}
	if slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Replication == "quorum" }) {
		flags = append(flags, "--replication quorum")
	}
	if slices.ContainsFunc(runs, hasOwnCPUTime) {
		flags = append(flags, "the workload's own CPU times")
	}
	if flags != nil {
		notes = append(notes, "only the prediction, and not the real cluster, uses "+strings.Join(flags, ", "))
	}
	for _, name := range describedSettings {
		if chooses(runs, name) && slices.ContainsFunc(runs, func(r spec.Run) bool { return !isChosen(&r, name) }) {
			notes = append(notes, "some runs set --"+name+", so it is not fitted, and the others keep its default")
		}
	}
	return notes
}

// hasOwnCPUTime reports whether a class of the workload replaces cpu-op.
func hasOwnCPUTime(run spec.Run) bool {
	workload, _ := run.Traffic().NewWorkload() // Expand has validated it.
	costs, ok := workload.(interface {
		CPUOp(txnproto.ClassID) (rng.Dist, bool)
	})
	for class := 0; ok && class < len(workload.Classes()); class++ {
		if _, own := costs.CPUOp(txnproto.ClassID(class)); own {
			return true
		}
	}
	return false
}

func refuse(setting, value, why, want string) error {
	return fmt.Errorf("%s: %s cannot be measured, because %s: want %s", names.Shown(setting), value, why, want)
}

func check(s *spec.Spec, run *spec.Run) error {
	for _, name := range []string{"network", "fsync"} {
		if s.Provenance().Rows.Set(name) {
			return refuse(name, "the value of a row", "each delay is replaced with its fitted time", "a list of values for all rows")
		}
	}
	if s.GivenFor(run, "extend") && (run.Length().ExtendsWarmup() || run.Length().ExtendsRequests()) {
		return refuse("extend", run.Get("extend"), "a real run has a fixed length", "none")
	}
	if s.GivenFor(run, "add-clients") && run.AddsClients() {
		return refuse("add-clients", "true", "a real run has a fixed number of clients", "false")
	}
	return cmp.Or(checkLoad(run), checkArrivals(run), checkCluster(run), checkOthers(run))
}

func checkProtocol(run *spec.Run) error {
	p, err := spec.ProtocolNamed(run.Protocol)
	if err != nil {
		return err
	}
	params, err := run.Design().Params()
	if err != nil {
		return err
	}
	if why := whyUnsupported(p.Under(params)); why != "" {
		return refuse("protocol", run.Protocol, why, "one of "+strings.Join(protocols(), ", "))
	}
	if name := run.Design().AtomicCommit().Name; name != "two-phase" {
		return refuse("commit", name, "the cluster has its own implementation of one commit protocol", "two-phase")
	}
	return nil
}

func whyUnsupported(p *txnproto.Protocol) string {
	_, isExtension := registry.Extended(registry.Protocol, p.Name)
	switch mode := execmode.Of(p); {
	case mode == execmode.Sequenced, p.Family == "deterministic" && !isExtension:
		return "it is deterministic, and the cluster has no sequencers"
	// The models of database servers have no System, but bring the settings of their logs.
	case p.System != nil, len(p.Defaults) > 0 && !isExtension:
		return "it models a whole system"
	case mode.NeedsAccessSet() && execmode.ReleasesEarly(p):
		return "it both predeclares its locks and releases them early"
	default:
		return ""
	}
}

func checkLoad(run *spec.Run) error {
	const workloads = "one such as ycsb, bank, smallbank or tpcc"
	undo, _ := strconv.ParseFloat(run.WorkloadParam["undo"], 64)
	switch {
	case run.Workload == "sql":
		return refuse("workload", run.Workload, "the cluster executes no SQL", workloads)
	case run.Length().FiniteRequests() > 0 && run.PerClient == 0:
		return refuse("workload", run.Workload, "it runs out of requests", workloads)
	case run.Workload == "ycsb" && undo > 0:
		return refuse("workload-param", "undo="+run.WorkloadParam["undo"], "the cluster has no savepoints", "undo=0")
	case run.Peak:
		return refuse("clients", "peak", "it needs a search", "a list such as 8,16,32")
	case run.Clients > maxClients:
		return refuse("clients", run.Get("clients"), "they share one process", fmt.Sprint("at most ", maxClients))
	default:
		return nil
	}
}

func checkArrivals(run *spec.Run) error {
	plan, err := run.Faults().Plan()
	switch {
	case err != nil || run.Crash != "": // checkOthers refuses a crash.
		return err
	case plan.HasFailures():
		return refuse("fault", run.Fault, noFailures, "none, or only surges")
	case run.Rate*plan.Surges().Peak() > maxRate:
		return refuse("rate", run.Get("rate"), "one process generates all arrivals", fmt.Sprint("at most ", maxRate, ", also during a surge"))
	default:
		return nil
	}
}

func checkCluster(run *spec.Run) error {
	switch {
	case run.Replication == "none":
		return refuse("replication", run.Replication, "every shard is a Raft group", "raft, with --replicas 1 for a single copy")
	case run.RPCsInFlight == 0:
		return refuse("rpcs-in-flight", "0", "hashicorp/raft has no unlimited pipeline", "at least 1")
	case run.Machines > maxNodes:
		return refuse("machines", run.Get("machines"), "each is a process with connections to all others", fmt.Sprint("at most ", maxNodes))
	case run.Shards > maxShards:
		return refuse("shards", run.Get("shards"), "each has its own connections and files", fmt.Sprint("at most ", maxShards))
	default:
		_, err := networkDelay(run)
		return err
	}
}

// checkOthers refuses any setting that the cluster does not know, unless it has its default.
func checkOthers(run *spec.Run) error {
	usual, err := spec.DefaultRun("2pl")
	if err != nil {
		return err
	}
	for _, f := range spec.Fields() {
		if f.About || slices.Contains(effective, f.Name) || slices.Contains(predictionOnly, f.Name) || !run.Uses(f.Name) {
			continue
		}
		value, want := run.Get(f.Name), usual.Get(f.Name)
		if value == want {
			continue
		}
		why := "the cluster does not implement it"
		for _, r := range reasons {
			if slices.Contains(strings.Fields(r.settings), f.Name) {
				why = r.why
			}
		}
		return refuse(f.Name, value, why, cmp.Or(want, "no such setting"))
	}
	return nil
}
