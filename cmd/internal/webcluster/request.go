package webcluster

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"interleave/cmd/internal/live"
	"interleave/cmd/internal/weblink"
	"interleave/experiments/eventrun"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/internal/kernel/fault"
	"interleave/reports"
	"interleave/sim/spec"
	"interleave/txnproto"
)

const (
	maxNodes  = 5
	maxShards = 5
	// leastDuration is the length of a run whose link has none, unless its faults need longer.
	leastDuration = 5 * time.Second
	// absent stands for a time that is not given.
	absent time.Duration = -1
)

// A request is a link of the view, as far as it has been interpreted and edited.
type request struct {
	link live.Link
	spec *spec.Spec
	run  spec.Run   // the only one of spec
	plan fault.Plan // that of run, in order of time

	scenario  *scenario // nil if the faults are the user's own
	unplanned bool      // the scenario has yet to find its fault
	txn       txnproto.TxnID
	cursor    time.Duration
	// edited is the earliest time at which an edit has changed the run.
	edited time.Duration
	// added is set if that edit has added a fault.
	added bool
}

func parseRequest(address string) (*request, error) {
	fields, err := weblink.Parse(address)
	if err != nil {
		return nil, err
	}
	r := &request{cursor: absent, edited: absent}
	if err := r.parseOwnFields(fields); err != nil {
		return nil, err
	}
	fields = weblink.WithoutClusterFields(fields)
	if r.scenario == nil && len(fields) == 0 {
		r.scenario = &scenarios[defaultScenario]
	}
	if r.scenario != nil && weblink.Value(fields, "fault") == "" {
		r.unplanned, fields = true, r.scenario.complete(fields)
	}
	if r.link, err = live.ParseLink(weblink.Format(fields)); err != nil {
		return nil, err
	}
	if r.link.Goal != "" {
		return nil, fmt.Errorf("link: goal %q is not allowed in the Cluster view: open an exercise in Watch", r.link.Goal)
	}
	if err := r.open(); err != nil {
		return nil, err
	}
	hasLength := slices.ContainsFunc(fields, func(f weblink.Field) bool {
		return slices.Contains([]string{"duration", "requests", "per-client"}, f.Name)
	})
	if !hasLength {
		r.set("duration", units.Duration(max(leastDuration, r.recoveredAt(r.plan.End(), r.plan))))
	}
	return r, r.setPlan(r.plan)
}

func (r *request) parseOwnFields(fields []weblink.Field) (err error) {
	if name := weblink.Value(fields, "scenario"); name != "" {
		if r.scenario, err = scenarioNamed(name); err != nil {
			return err
		}
	}
	if text := weblink.Value(fields, "txn"); text != "" {
		txn, err := strconv.ParseUint(text, 10, 31)
		if err != nil || txn == 0 {
			return fmt.Errorf("link: txn %q is not allowed: want the number of a transaction, such as 74", text)
		}
		r.txn = txnproto.TxnID(txn)
	}
	if text := weblink.Value(fields, "outcome"); text != "" && text != "hidden" {
		return fmt.Errorf("link: outcome %q is not allowed: want hidden", text)
	}
	if text := weblink.Value(fields, "at"); text != "" {
		if r.cursor, err = time.ParseDuration(text); err != nil || r.cursor < 0 {
			return fmt.Errorf("link: at %q is not allowed: want a time of the run, such as 2.5s", text)
		}
	}
	return nil
}

// open derives the run from the link's settings, or says why the view cannot draw it.
func (r *request) open() error {
	s, runs, err := r.link.Open()
	if err != nil {
		return err
	}
	all, _ := s.Expand() // Open has expanded it without an error.
	if len(all) > 1 && s.Texts("distribution") == nil && all[0].Get("distribution") != all[len(all)-1].Get("distribution") {
		r.set("distribution", "uniform") // The default compares two distributions.
		return r.open()
	}
	if len(all) > 1 {
		return fmt.Errorf("the Cluster view cannot draw %d runs: want one value for each setting", len(all))
	}
	r.spec, r.run = s, runs[0]
	if err := checkDrawable(&r.run); err != nil {
		return err
	}
	r.plan, err = r.run.Faults().Plan()
	r.plan.Sort()
	return err
}

func checkDrawable(run *spec.Run) error {
	refuse := func(setting, value, want string) error {
		return message.Errorf("the Cluster view cannot draw a run in which %v is %s: want %s", message.Setting(setting), value, want)
	}
	if u := eventrun.Check(run); u != nil {
		return refuse(u.Setting, u.Value, u.Want)
	}
	switch {
	case run.Machines > maxNodes:
		return refuse("machines", strconv.Itoa(run.Machines), fmt.Sprint("at most ", maxNodes))
	case run.Shards > maxShards:
		return refuse("shards", strconv.Itoa(run.Shards), fmt.Sprint("at most ", maxShards))
	case run.Peak:
		return refuse("clients", "peak", "a number")
	}
	return nil
}

// set gives a setting of the link one value, or none if that is "". It takes effect with the next call of open.
func (r *request) set(name, value string) {
	r.link.Settings = slices.DeleteFunc(slices.Clone(r.link.Settings), func(s live.Setting) bool { return s.Name == name })
	if value != "" {
		r.link.Settings = append(r.link.Settings, live.Setting{Name: name, Value: value})
	}
}

// setPlan replaces the run's faults, in a way that leaves everything before them unchanged.
func (r *request) setPlan(plan fault.Plan) error {
	plan.Sort()
	run := eventrun.WithFaults(r.run, plan)
	r.set("crash", "")
	r.set("fault", run.Fault)
	r.set("failure-detection", "")
	if run.FailureDetection {
		r.set("failure-detection", "true")
	}
	return r.open()
}

// recoveredAt returns a round time by which the cluster should be back to normal after a fault of plan that ends at end.
func (r *request) recoveredAt(end time.Duration, plan fault.Plan) time.Duration {
	election := r.run.Faults().Timeouts().Election
	if len(plan) > 1 || r.run.Geography().ReplicasOfShard() < 3 {
		end += 2 * election // A shard may have had no majority, and can elect a leader only now.
	}
	return (end + election/2).Truncate(time.Second) + time.Second
}

func (r *request) settings() (fields []weblink.Field) {
	for _, s := range live.LinkTo(r.spec).Settings {
		fields = append(fields, weblink.Field(s))
	}
	return fields
}

func (r *request) command() string { return weblink.Command("run", r.settings()) }

// address returns the link that restores the run and the followed transaction.
func (r *request) address(result *reports.Result, txn txnproto.TxnID) string {
	fields := append([]weblink.Field{{Name: "view", Value: "cluster"}}, r.settings()...)
	add := func(name, value string) { fields = append(fields, weblink.Field{Name: name, Value: value}) }
	if r.scenario != nil {
		// Without a plan, the scenario would add its settings again.
		if len(r.plan) == 0 {
			add("fault", fault.None)
		}
		add("scenario", r.scenario.name)
	}
	ran := r.link.Ran([]*reports.Result{result})
	add("version", ran.Version)
	add("digest", ran.Digest)
	if txn != 0 {
		add("txn", strconv.FormatUint(uint64(txn), 10))
	}
	return weblink.Format(fields)
}
