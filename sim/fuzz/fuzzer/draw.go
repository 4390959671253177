package fuzzer

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/param"
	"interleave/internal/base/parts"
	"interleave/internal/base/protofile"
	"interleave/internal/base/registry"
	"interleave/internal/base/settingtable"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/rng"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/execmode"
	"interleave/workloads"
)

// Space is the set of cases of one seed.
type Space struct {
	Seed      rng.Seed
	Protocols []string // at least one
	// Kinds are the kinds of fault to draw, and FaultFree adds cases without faults. If neither
	// is set, the space has all kinds and such cases.
	Kinds     []*fault.Kind
	FaultFree bool
	Params    map[string]string // protocol parameters that are fixed instead of drawn
	// Parts restricts commit, write-path or read-path to the values of a comma-separated list. Every
	// protocol must accept one combination of them; see Compatible.
	Parts map[string]string
	// Policy, unless it is "", is used for every decision that it makes; see Compatible.
	Policy string
	// MaxRequests, unless it is 0, shortens the cases.
	MaxRequests int
	// MaxShards, unless it is 0, limits the shards of a case.
	MaxShards int
	Size      Size
	// Large, unless it is 0, replaces the cases by the LargeCases of the first protocol. Those without faults have that many
	// requests together, and at most MaxClients clients, unless that is 0.
	Large, MaxClients int
}

var (
	// horizons are the times by which a case's faults have started and, if they do, healed, in election timeouts.
	horizons = []time.Duration{4, 8, 8, 12}
	// densities are the probabilities that a case changes a setting from its default.
	densities = []float64{0.05, 0.2, 0.5}
	// requestBudgets bound the requests of a case, and with them its CPU time.
	requestBudgets = []int{150, 300, 600}
)

const (
	maxFaults   = 6
	redraws     = 4   // of a value that validation refuses
	planRedraws = 50  // of a subset of kinds that is empty or does not fit
	caseRedraws = 200 // of a case that is refused as a whole
	// recoveries is the initial patience of a case.
	recoveries = 1
)

// Case returns case number n, from 1. It depends on nothing but s and n.
func (s Space) Case(n int) (c Case, err error) {
	if s.Large > 0 {
		return s.largeCase(n)
	}
	// Each round has every protocol once. Rotating the rounds spreads them over the parts too.
	round := (n - 1) / len(s.Protocols)
	index := (n - 1 + round) % len(s.Protocols)
	protocol, err := spec.ProtocolNamed(s.Protocols[index])
	if err != nil {
		return Case{}, err
	}
	if len(s.Kinds) == 0 && !s.FaultFree {
		s.Kinds, s.FaultFree = fault.Kinds(), true
	}
	// A surge needs an open loop, so it is drawn after the load, and not with the failures.
	odds := 0
	if slices.Contains(s.Kinds, fault.Surge) {
		odds = min(surgeOdds, len(s.Kinds))
		if s.FaultFree {
			odds = max(odds, 2)
		}
		s.Kinds = slices.DeleteFunc(slices.Clone(s.Kinds), func(k *fault.Kind) bool { return k == fault.Surge })
	}
	if !protofile.Recovers(protocol.Name) {
		s.Kinds = nil
	}
	every := faultFreeEvery
	if s.testsCommit() {
		every = commitFaultFreeEvery
	}
	ordinary := s.Size.isOrdinary(round + index)
	faultFree := len(s.Kinds) == 0 || s.FaultFree && !ordinary && (round+index)%every == 0
	random := s.Seed.Stream(fmt.Sprint("fuzz case ", n))
	for range caseRedraws {
		d := drawer{Space: s, faultFree: faultFree, surgeOdds: odds, random: random, density: pick(random, densities), share: 1}
		if ordinary {
			d.ordinary, d.share = true, pick(random, ordinaryShares)
		}
		if err = d.drawCase(protocol); err == nil {
			d.drawOverload()
			d.drawGranting(protocol)
			d.drawPolicies()
			d.drawPhases()
			return d.c, nil
		}
	}
	return Case{}, err
}

func (d *drawer) drawCase(protocol *txnproto.Protocol) error {
	d.c = Case{
		settings: []setting{{"protocol", protocol.Name, true}},
		seed:     rng.Seed(1 + intn(d.random, 1_000_000)),
		patience: recoveries,
		ordinary: d.ordinary,
	}
	for _, name := range slices.Sorted(maps.Keys(d.Params)) {
		d.c = d.c.with(setting{"param", name + "=" + d.Params[name], true})
	}
	d.pinPolicy()
	if err := d.pinParts(protocol.Name); err != nil {
		return err
	}
	if execmode.Of(protocol).CanRunAtShards() && d.testsCommit() { // at the nodes it needs no commit protocol
		d.c = d.c.with(setting{"logic", "client", true})
	}
	if d.MaxShards > 0 {
		d.c = d.c.with(setting{"shards", strconv.Itoa(d.MaxShards), true})
	}
	if err := d.rebuild(); err != nil {
		return err
	}
	timeouts := d.drawTiming()
	for _, p := range protocol.Params {
		if _, fixed := d.Params[p.Name]; !fixed && !param.SelectsGranting(p) {
			d.draw("param", p.Name+"=", ruleOfParam(p, protocolRules))
		}
	}
	if err := d.drawWorkload(); err != nil {
		return err
	}
	d.draw("ops", "", d.adapt("ops", settingRules["ops"])) // first: its default exceeds the smaller numbers of keys
	for _, f := range fields {
		if _, pinned := d.c.get(f.Name); !pinned && !isTiming(f) && f.Name != "ops" {
			d.draw(f.Name, "", d.adapt(f.Name, ruleOfSetting(f)))
		}
	}
	d.drawWorkloadParams()
	d.drawZones()
	d.drawHomes()
	if d.faultFree {
		switch {
		case d.ordinary:
			d.drawOrdinaryLoad()
		case intn(d.random, costCaseEvery) == 0:
			d.aimAtCosts()
		default:
			d.drawBusyLoad()
		}
		d.aimAtSlowLog()
		d.drawDelayAndWeights()
		d.drawLate()
		return d.rebuild()
	}
	if !d.drawPlan(timeouts) {
		return errors.New("no kind of fault fits the cluster")
	}
	switch {
	case d.testsCommit():
		d.aimAtCommits(timeouts)
	case d.ordinary:
		d.adaptPlan(timeouts)
	default:
		d.aimAtSplitBrain(timeouts)
		d.aimAtSlowLog()
	}
	if err := d.rebuild(); err != nil {
		return err
	}
	d.drawServiceFailover()
	if d.ordinary {
		d.drawOrdinaryLoad()
	} else {
		d.drawLoad()
	}
	d.drawDelayAndWeights()
	d.drawLate()
	return nil
}

// drawHardware draws the costs of a log write and the sharing of CPUs. It uses a stream of its own, so the rest of a
// case does not depend on it.
func (d *drawer) drawHardware() {
	d.random = d.c.seed.Stream("fuzz hardware")
	d.draw("cpu-log", "", sometimes("0.0002T 0.002T 0.01T").withChance(0.2))
	d.draw("log-syncs", "", sometimes("2 2 3").withChance(0.15))
	d.draw("disk-sync", "", sometimes("parallel").withChance(0.15))
	d.draw("shared-cpus", "", sometimes("all all clients:1 n1+n2 clients+n1+n3:2/n2:1 n2+n3+n5:3").withChance(0.2))
}

// drawGranting draws the granting policy. It comes last and has its own stream, so the rest of a case does not depend on it.
func (d *drawer) drawGranting(protocol *txnproto.Protocol) {
	d.random = d.c.seed.Stream("fuzz granting")
	for _, p := range protocol.Params {
		if _, fixed := d.Params[p.Name]; !fixed && param.SelectsGranting(p) {
			d.draw("param", p.Name+"=", rule{values: param.Choices(p)}.withChance(0.4))
		}
	}
}

// drawLate makes the postponed draws.
func (d *drawer) drawLate() {
	for _, draw := range d.late {
		draw()
	}
	// This draw comes last, so that it changes no other setting of a case.
	d.draw("dedicated-clients", "", sometimes("true").withChance(0.1))
	d.drawHardware()
}

// timing lists the settings that the timeouts must fit, in the order of drawing.
var timing = []string{"election-timeout", "machines", "network", "fsync"}

func isTiming(f spec.Field) bool { return f.Group == timeoutGroup || slices.Contains(timing, f.Name) }

// drawTiming draws the timeouts and the hardware that limits them. They come first, since other
// times are multiples of the election timeout.
func (d *drawer) drawTiming() spec.Timeouts {
	d.run.Fault = "slow-disk:n1@0s+1s" // timeouts have an effect only with faults
	defer func() { d.run.Fault = "" }()
	for _, name := range timing {
		if _, pinned := d.c.get(name); !pinned {
			f, _ := fieldNamed(name)
			d.draw(name, "", d.adapt(name, ruleOfSetting(f)))
		}
		if d.election = d.run.Faults().Timeouts().Election; name == "election-timeout" {
			d.drawFullReplication()
		}
	}
	for _, f := range fields {
		if f.Group == timeoutGroup && !slices.Contains(timing, f.Name) {
			d.draw(f.Name, "", d.adapt(f.Name, ruleOfSetting(f)))
		}
	}
	return d.run.Faults().Timeouts()
}

// drawer builds a case one valid step at a time.
type drawer struct {
	Space
	random    *rng.Stream
	density   float64
	share     float64 // scales the probability of every draw whose rule is not adapted
	ordinary  bool    // the case is of ordinary size
	faultFree bool    // the case has no fault other than a surge
	surgeOdds int     // one case in this many has a surge; 0: none
	c         Case
	run       spec.Run      // of c
	election  time.Duration // the timeout that other times are multiples of
	rate      float64       // the requests per second that a case of ordinary size aims at
	late      []func()      // the postponed draws; see rule.late
}

// adapt returns the rule of a setting or workload parameter for this kind of case.
func (d *drawer) adapt(name string, r rule) rule {
	if own, ok := ordinaryRules[name]; ok && d.ordinary {
		return own.forThisKind()
	}
	if own, ok := commitRules[name]; ok && d.testsCommit() && (!d.faultFree || name == "shards") {
		return own.forThisKind()
	}
	if own, ok := faultFreeRules[name]; ok && d.faultFree && (!d.ordinary || name == "replication") {
		return own.forThisKind()
	}
	return r
}

// rebuild makes the run of the case anew, with the defaults that depend on other settings.
func (d *drawer) rebuild() (err error) {
	d.run, err = d.c.Run()
	return err
}

// try adds the settings if they are valid together. A single one must also have an effect. This
// is much cheaper than rebuild.
func (d *drawer) try(settings ...setting) bool {
	r, c := d.run.Clone(), d.c
	for _, s := range settings {
		value := s.value
		if name, _, _ := strings.Cut(value, "="); s.name == "param" && !strings.Contains(name, ".") {
			value = r.Protocol + "." + value
		}
		if c = c.with(s); r.Set(s.name, value) != nil {
			return false
		}
	}
	hasTooManyShards := d.MaxShards > 0 && r.Shards > d.MaxShards
	if len(settings) == 1 && !hasEffect(&r, settings[0]) || hasTooManyShards || r.Validate() != nil || sim.CheckTimestamps(&r) != nil || checkSound(&r) != nil {
		return false
	}
	d.c, d.run = c, r
	return true
}

// hasEffect reports whether s, which r already has, can affect the run.
func hasEffect(r *spec.Run, s setting) bool {
	if param, ok := strings.CutPrefix(s.key(), "workload-param."); ok {
		var owners []string
		for _, c := range rng.Choosers() {
			for _, p := range c.Params {
				if p.Name == param {
					owners = append(owners, c.Name)
				}
			}
		}
		return owners == nil || r.Get("distribution") == "" || slices.Contains(owners, r.Get("distribution"))
	}
	// A default that results omit is the same as leaving the setting out, unless the run has another default.
	if row := settingtable.Named(s.name); row.OmitDefault && r.Get(s.name) == row.Default {
		return r.Changes(s.name)
	}
	return r.Uses(s.name)
}

var timeoutMultiple = regexp.MustCompile(`[0-9.]+T\b`)

// draw sets a flag to prefix and one of the rule's values, or leaves it at its default.
func (d *drawer) draw(flag, prefix string, r rule) {
	if r.late {
		r.late = false
		d.late = append(d.late, func() { d.draw(flag, prefix, r) })
		return
	}
	chance := cmp.Or(r.chance, d.density)
	if !r.adapted {
		chance *= d.share
	}
	if len(r.values) == 0 || d.random.Float64() >= chance {
		return
	}
	for range redraws {
		value := timeoutMultiple.ReplaceAllStringFunc(pick(d.random, r.values), func(s string) string {
			x, _ := strconv.ParseFloat(s[:len(s)-1], 64)
			return brief(time.Duration(x * float64(d.election)))
		})
		// Without its election timeout, a case's other times would be out of proportion.
		if d.try(setting{flag, prefix + value, r.chance == 1 || flag == "election-timeout"}) {
			return
		}
	}
}

func (d *drawer) drawWorkload() error {
	weights := workloadWeights
	if d.faultFree {
		weights = faultFreeWeights
	}
	var names []string
	for _, w := range workloads.Workloads() {
		weight, ok := weights[w.Name]
		if !ok || registry.Replaced(registry.Workload, w.Name) {
			weight = 2
		}
		r := d.run
		var incompatible *parts.IncompatibleError
		if r.Workload = w.Name; checkSound(&r) == nil && (len(d.Parts) == 0 && !r.Geography().FullyReplicated() || !errors.As(r.Validate(), &incompatible)) {
			names = append(names, slices.Repeat([]string{w.Name}, weight)...)
		}
	}
	d.c = d.c.with(setting{"workload", pick(d.random, names), true})
	return d.rebuild()
}

func (d *drawer) drawWorkloadParams() {
	w, _ := workloads.Find(d.run.Workload) // the run is valid
	for _, p := range ownParams(w) {
		d.draw("workload-param", p.Name+"=", d.adapt(p.Name, ruleOfParam(p, workloadRules)))
	}
}

// ownParams returns the parameters of w that have no row in the settings table.
func ownParams(w workloads.Info) []txnproto.Param {
	return slices.DeleteFunc(slices.Clone(w.Params), func(p txnproto.Param) bool {
		_, isSetting := fieldNamed(p.Name)
		return isSetting
	})
}

// drawPlan uses a random subset of the fault kinds. Such swarm testing (Groce et al., ISSTA 2012)
// makes plans that repeat a few kinds as likely as plans that mix many.
func (d *drawer) drawPlan(timeouts spec.Timeouts) bool {
	shape := d.run.Faults().Shape()
	lengths := horizons
	if d.ordinary {
		lengths = ordinaryHorizons
	}
	bounds := fault.Bounds{Horizon: pick(d.random, lengths) * timeouts.Election, ClockJump: timeouts.ClockMargin()}
	if bound, ok := d.run.Design().ClockBound(); ok {
		bounds.ClockJump = min(bounds.ClockJump, bound-d.run.ClockSkew+1)
	}
	for range planRedraws {
		kinds := slices.DeleteFunc(slices.Clone(d.Kinds), func(k *fault.Kind) bool {
			switch {
			case k.StopsNodes() && d.run.Geography().FullyReplicated():
				return true
			case causesFailover(k):
				return intn(d.random, 2) > 0
			default:
				return intn(d.random, 4) > 0
			}
		})
		plan := fault.Draw(d.random, kinds, 1+max(intn(d.random, maxFaults), intn(d.random, maxFaults)), shape, bounds)
		for i := range plan {
			d.scale(&plan[i])
		}
		d.makePermanent(plan, shape)
		if d.run.Design().Leaderless() {
			plan = withoutRecovery(plan, shape)
		}
		if len(plan) > 0 {
			d.c.plan = plan
			return true
		}
	}
	return false
}

func causesFailover(k *fault.Kind) bool {
	return k.StopsNodes() || k.Scope == fault.ScopeCut || k.Name == "pause"
}

// scale limits delays to a few election timeouts, since they continue after the fault has healed.
func (d *drawer) scale(f *fault.Fault) {
	longest := 2 * d.election
	if f.Kind.Name == "slow-disk" {
		f.Value = min(f.Value, float64(max(2, longest/max(1, d.run.Fsync.Mean()))))
	} else if (fault.Plan{*f}).Lag() > longest {
		f.Value = float64(longest / time.Duration(1+3*intn(d.random, 2)))
	}
}

// makePermanent removes the end of up to two faults, in half of the plans. It takes those that
// the cluster can usually live with, so that progress is required under them. A second crash could
// take a majority away for good, and the final state could not be checked.
func (d *drawer) makePermanent(plan fault.Plan, shape fault.Shape) {
	mayCrash := shape.Replicas >= 3
	left := pick(d.random, []int{0, 0, 1, 2})
	for i, first := 0, intn(d.random, maxFaults); i < len(plan) && left > 0; i++ {
		f := &plan[(first+i)%len(plan)]
		single := len(f.A) == 1 && (f.A[0].Role < fault.RoleNodes || d.isElected(f.A[0]))
		if !single || f.Kind.Name == "loss" || f.Kind.StopsNodes() && !mayCrash {
			continue
		}
		f.Duration, left, mayCrash = 0, left-1, mayCrash && !f.Kind.StopsNodes()
	}
}

// withoutRecovery adapts a plan to a protocol that has no recovery. Clients stay alive, and a minority of each shard's
// replicas stops for good.
func withoutRecovery(plan fault.Plan, shape fault.Shape) (kept fault.Plan) {
	spare := (shape.Replicas - 1) / 2
	for _, f := range plan {
		switch {
		case f.Kind == fault.ClientDeath:
			continue
		case !f.Kind.StopsNodes():
		case spare > 0 && len(f.A) == 1 && f.A[0].Role < fault.RoleNodes:
			f.Duration, spare = 0, spare-1
		default:
			continue
		}
		kept = append(kept, f)
	}
	return kept
}

// drawLoad spreads a budget of requests over the run.
func (d *drawer) drawLoad() {
	budget := pick(d.random, requestBudgets)
	if d.testsCommit() {
		budget = slices.Max(requestBudgets)
	}
	requests := cmp.Or(d.run.Length().FiniteRequests(), d.shortened(budget))
	d.pace(d.run.Duration / time.Duration(requests))
}

// pace makes requests arrive about gap apart, in a closed or an open loop.
func (d *drawer) pace(gap time.Duration) {
	if intn(d.random, 8) == 0 && d.try(setting{"rate", fmt.Sprint(int(time.Second/gap) + 1), true}) {
		d.draw("max-open", "", d.adapt("max-open", settingRules["max-open"]))
		return
	}
	d.try(setting{"think", "exp:" + brief(gap*time.Duration(d.run.Clients)), true})
}

func intn(r *rng.Stream, n int) int { return int(r.Uint64n(uint64(n))) }

func pick[T any](r *rng.Stream, from []T) T { return from[intn(r, len(from))] }

// shortened applies MaxRequests.
func (s Space) shortened(requests int) int { return min(requests, cmp.Or(s.MaxRequests, requests)) }
