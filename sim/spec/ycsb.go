package spec

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/workloads"
)

var coreTheta = strconv.FormatFloat(workloads.CoreTheta, 'g', -1, 64)

// loadYCSB lays a property file of YCSB's under what is set already.
func (s *Spec) loadYCSB(path string) error {
	file, err := workloads.LoadYCSB(s.resolve(path))
	if err != nil {
		return fmt.Errorf("ycsb-file: %w", err)
	}
	for _, k := range sortedKeys(s.given) {
		if s.given[k].by == byProperties {
			delete(s.given, k) // another file's
		}
	}
	lay := func(name, value string) error {
		key := name
		if param, _, ok := strings.Cut(value, "="); ok {
			key += "." + param
		}
		if s.isGiven(key) {
			return nil
		}
		if err := s.set(name, value, byProperties, false); err != nil {
			return fmt.Errorf("ycsb-file: %s: %w", path, err)
		}
		return nil
	}
	for _, name := range sortedKeys(file.Params) {
		value := file.Params[name]
		if !shorthands[name] {
			name, value = "workload-param", name+"="+value
		}
		if err := lay(name, value); err != nil {
			return err
		}
	}
	for _, c := range []struct {
		name  string
		value int
	}{{"requests", file.Requests}, {"clients", file.Clients}, {"rate", file.Rate}} {
		if c.value > 0 {
			if err := lay(c.name, strconv.Itoa(c.value)); err != nil {
				return err
			}
		}
	}
	for _, n := range file.Notes {
		s.notes = append(s.notes, n.In(path))
	}
	return nil
}

// tunable returns the distribution to use when a core mix or a property file implies d. YCSB's
// zipfian has no parameters, so an explicit theta or salt selects scrambled-zipfian, where
// theta is the exponent over the keys themselves.
func (s *Spec) tunable(d string) string {
	if d == "ycsb-zipfian" && (s.isGiven("theta") || s.isGiven("workload-param.salt")) {
		return "scrambled-zipfian"
	}
	return d
}

// resolveYCSBSkew makes a property file respond to overrides as a core mix does. It records the
// outcome as settings, because a saved spec does not refer to the file.
func (s *Spec) resolveYCSBSkew() {
	if !slices.ContainsFunc(sortedKeys(s.given), func(k string) bool { return s.given[k].by == byProperties }) {
		return
	}
	d := s.given["distribution"]
	if d.by == byProperties {
		if s.atMost("0.2.0") && slices.Contains([]string{"ycsb-zipfian", "latest", "latest-exponential"}, s.tunable(d.values[0])) {
			s.note("ycsb-file: distribution " + d.values[0] + " follows YCSB, which version " + s.Get(versionName) + " did not: set distribution and theta to repeat its runs")
		}
		d.values = []string{s.tunable(d.values[0])}
		s.given["distribution"] = d
	}
	_, gone := s.gone["theta"]
	hasTheta := func(name string) bool { return slices.Contains(distributionsWith("theta"), name) }
	if !gone && !s.isGiven("theta") && slices.ContainsFunc(d.values, hasTheta) {
		s.given["theta"] = given{[]string{coreTheta}, byProperties}
	}
}

// noteMixE warns of the one departure from YCSB that changes which operations conflict.
func (s *Spec) noteMixE(runs []Run) {
	const note = "mix e: inserts are appended, so they conflict with scans less often than YCSB's hashed inserts"
	if anyRun(runs, func(r *Run) bool { return r.WorkloadParam["mix"] == "e" }) {
		s.note(note)
	}
}
