package spec

import (
	"fmt"
	"io/fs"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/settingtable"
	"interleave/workloads"
)

var coreTheta = strconv.FormatFloat(workloads.CoreTheta, 'g', -1, 64)

// readYCSB reads a property file from Spec.Files if it is there, and otherwise from the operating system.
func (in *inputFiles) readYCSB(path string) (*workloads.YCSBFile, error) {
	if in.fsys != nil {
		if text, err := fs.ReadFile(in.fsys, path); err == nil {
			return workloads.ParseYCSB(path, string(text))
		}
	}
	return workloads.LoadYCSB(in.resolve(path))
}

// loadYCSB reads a YCSB property file. Settings that are already given take precedence over it.
func (p *parser) loadYCSB(path string) error {
	file, err := p.files.readYCSB(path)
	if err != nil {
		return fmt.Errorf("ycsb-file: %w", err)
	}
	for _, k := range sortedKeys(p.given) {
		if p.given[k].source == fromYCSBFile {
			delete(p.given, k) // from an earlier property file
		}
	}
	properties := *p
	properties.source = fromYCSBFile
	setIfUnset := func(key, value string) error {
		if p.given.has(key) {
			return nil
		}
		if err := properties.setKey(key, value); err != nil {
			return fmt.Errorf("ycsb-file: %s: %w", path, err)
		}
		return nil
	}
	for _, name := range sortedKeys(file.Params) {
		if err := setIfUnset(assignmentKey(name), file.Params[name]); err != nil {
			return err
		}
	}
	for _, c := range []struct {
		name  string
		value int
	}{{"requests", file.Requests}, {"clients", file.Clients}, {"rate", file.Rate}} {
		if c.value > 0 {
			if err := setIfUnset(c.name, strconv.Itoa(c.value)); err != nil {
				return err
			}
		}
	}
	for _, n := range file.Notes {
		p.notes.messages = append(p.notes.messages, message.Text(n.In(path)))
	}
	return nil
}

// tunableDistribution returns the distribution to use when a YCSB core workload or a property file implies d.
// YCSB's zipfian has no parameters, so an explicit theta or salt selects scrambled-zipfian instead, in which
// theta is the Zipf exponent over the actual key space.
func (a assignments) tunableDistribution(d string) string {
	if d == "ycsb-zipfian" && (a.has("theta") || a.has("workload-param.salt")) {
		return "scrambled-zipfian"
	}
	return d
}

// resolveConvertedClasses removes the transaction classes that a YCSB property file or a testbed's configuration
// implies, if the user has given an operation mix. The classes set their own fractions, so the mix would have no effect.
func resolveConvertedClasses(given assignments, n *notes) {
	classes, ok := given["classes"]
	if !ok || classes.source > fromYCSBFile {
		return
	}
	for _, key := range workloadParamKeys(append([]string{"mix"}, settingtable.OperationShares...)) {
		restated := key == "mix" && given.get(key) == "custom" // value: classes are a custom mix
		if given[key].source > classes.source && !restated {
			n.add(fmt.Sprintf("ignoring the operation mix of the %v: it conflicts with %s", classes.source, given.describe(key)))
			delete(given, "classes")
			return
		}
	}
}

// resolveYCSBSkew adapts the distribution and theta of a YCSB property file to explicit settings, in
// the same way as for a core mix. It records the result in given, because a saved spec does not refer
// to the file.
func resolveYCSBSkew(given assignments, dropped overrides) {
	if !slices.ContainsFunc(sortedKeys(given), func(k string) bool { return given[k].source == fromYCSBFile }) {
		return
	}
	d := given["distribution"]
	if d.source == fromYCSBFile {
		d.values = []string{given.tunableDistribution(d.values[0])}
		given["distribution"] = d
	}
	_, overridden := dropped["theta"]
	hasTheta := func(name string) bool { return slices.Contains(distributionsWith["theta"], name) }
	if !overridden && !given.has("theta") && slices.ContainsFunc(d.values, hasTheta) {
		given["theta"] = assignment{values: []string{coreTheta}, source: fromYCSBFile}
	}
}

// warnOfYCSBClient notes how the clients of YCSB and go-ycsb differ from a run of a property file that writes.
func (n *notes) warnOfYCSBClient(given assignments) {
	hasShare := func(key string) bool {
		return given.has(key) && given[key].source == fromYCSBFile && given[key].values[0] != "0"
	}
	if slices.ContainsFunc([]string{"update", "rmw", "insert", "classes"}, hasShare) && !given.has("max-attempts") {
		n.addf("ycsb-file: aborted requests are retried, whereas YCSB counts them as failed unless its database binding retries; "+
			"for that effect, add %v", message.SettingValue("max-attempts", "1"))
	}
	if hasShare("rmw") {
		n.add("ycsb-file: a read-modify-write is one transaction, whereas YCSB sends a separate read and update")
	}
}

// warnOfMixE adds a note if a run uses YCSB workload E, whose inserts are appended here but hashed in YCSB. This
// is the only difference from YCSB that changes which operations conflict.
func (n *notes) warnOfMixE(runs []Run) {
	const note = "mix e: inserts are appended, so they conflict with scans less often than YCSB's hashed inserts"
	if anyRun(runs, func(r *Run) bool { return r.WorkloadParam["mix"] == "e" }) {
		n.add(note)
	}
}

// warnOfClassSkew adds a note if no class of a run has the skew with which the run is labelled.
func (n *notes) warnOfClassSkew(runs []Run) {
	overridden := func(r *Run) bool {
		if !strings.Contains(strings.ToLower(r.WorkloadParam["classes"]), "theta") { // spares most runs the workload
			return false
		}
		w, _ := r.Traffic().NewWorkload() // The validator reports an invalid workload.
		mix, ok := w.(interface{ OverridesSkew() bool })
		return ok && mix.OverridesSkew()
	}
	if anyRun(runs, overridden) {
		n.addf("classes: every class sets its own theta, so %v and %v do not change the skew", message.Setting("distribution"), message.Setting("theta"))
	}
}
