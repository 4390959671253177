package sim_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/param"
	"interleave/internal/base/registry"
	"interleave/internal/testutil/suite"
	"interleave/reports/finding"
	"interleave/reports/result/note"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/policy"
	"interleave/workloads"
	"interleave/workloads/pgbench"
)

// A paramProbe changes one parameter of a protocol or a workload from its default to another value.
type paramProbe struct {
	setting, owner string // such as protocol and 2pl
	param.Param
	siblings []param.Param
	to       string
	context  string // other settings, under which the change must have an effect
}

// shortAndBusy has the settings of a short run with conflicts of all kinds.
const shortAndBusy = "replication=none clients=8 requests=60 warmup=0s extend=none "

// usualSettings has further settings for the runs of a workload or a protocol.
var usualSettings = map[string]string{
	"etcd":          "replication=quorum ",
	"polaris":       "keys=3 rmw=1 retry=immediate ",
	"postgres":      "clients=24 ",
	"sqlite":        "shards=1 ",
	"ycsb":          "distribution=uniform keys=12 ops=3 ",
	"smallbank":     "distribution=uniform keys=12 ",
	"bank":          "distribution=uniform keys=12 ",
	"hot-row":       "keys=12 ops=3 ",
	"retwis":        "distribution=uniform keys=12 ",
	"two-transfers": "clients=2 requests=2 ",
	"queue":         "keys=40 requests=48 ",
	"tpcc":          "requests=16 ",
	"sql":           "requests=20 ",
}

const (
	everyKind = "read=0.2 rmw=0.3 update=0.3 workload-param=read-for-update=0.2 "
	ranges    = "read=0 scan=0.4 insert=0.3 workload-param=delete=0.3 workload-param=scan-length-max=4 "
	homes     = "regions=three-zones replication=quorum keys=60 workload-param=multi-home=0.7 "
	seats     = "workload=sql sql=testdata/seats.sql schema=testdata/seats-schema.sql clients=4 requests=12 "
)

// paramCases has the parameters that need more than their declaration tells. An entry has the value to try, followed by
// further settings. Its key is OWNER.NAME, or NAME for all the owners of a parameter.
var paramCases = map[string]string{
	"epoch":                "20ms",
	"resolver-interval":    "1ms param=ordering=arrival " + homes + "keys=12",
	"smallbank.multi-home": "0.2 regions=three-zones keys=60",
	"retwis.multi-home":    "0.5 regions=three-zones keys=60",
	"sql.schema":           "testdata/seats-few.sql " + seats,
	"sql.holds":            "select~false",
	"sql.start-time":       "2030-01-01",
	"busy-sleep":           "10ms",
	"detect":               "interval",
	"detect-interval":      "5ms", // within one round of messages, it would equal immediate detection
	"detect-after":         "5ms",
	"escalate-after":       "1",
	"savepoint-locks":      "keep workload-param=undo=1",
	"update-lock":          "u",
	"node-keys":            "1 " + ranges,
	"purge-delay":          "1s " + ranges,

	"innodb_rollback_on_timeout": "true param=innodb_lock_wait_timeout=100us " + seats,
	"innodb.server":              "mysql",
	"foreign_keys":               "true workload=sql sql=testdata/cascade.sql schema=testdata/cascade-schema.sql check=false",
	"enable_indexscan":           "off " + seats,
	"wakeup-time":                "10ms",
	"postgres.plan":              "adverse " + seats,
	"async-commit-keys":          "1",
	"raise-after":                "0 param=raise-every=1",
	"raise-every":                "1 param=raise-after=0",
	"max-priority":               "1 param=raise-after=0 param=raise-every=1",
	"blind-writes":               "exclusive " + everyKind,
	"epsilon-ratio":              "10",
	"spread-logs":                "false network=three-zones",
	"lookup":                     "0s shards=6 machines=6 " + homes,
	"detock.ordering":            "arrival " + homes,
	"prepares":                   "1 clock-skew=50ms keys=12",
	"overshoot":                  "50ms " + homes,
	"probe-interval":             "1ms " + homes,
	"multi-home-epoch":           "50ms " + homes,

	"keys":             "30",
	"ops":              "2",
	"mix":              "c",
	"classes":          "a:1:ops=1;b:1:ops=2",
	"distribution":     "zipfian",
	"theta":            "0.1 distribution=zipfian",
	"salt":             "1 distribution=scrambled-zipfian",
	"hot-data":         "0.5 distribution=hotspot",
	"hot-ops":          "0.2 distribution=hotspot",
	"every":            "1 distribution=moving-hotspot",
	"percentile":       "50 distribution=exponential",
	"fraction":         "0.5 distribution=exponential",
	"scan-length-min":  "50 scan=0.5",
	"scan-length-max":  "2 scan=0.5",
	"scan-lengths":     "zipfian scan=0.5",
	"value-bytes":      "100000",
	"txn-shards":       "1 keys=60",
	"remote":           "0 keys=60",
	"multi-home":       "1 regions=three-zones keys=60",
	"foreign-home":     "0.5 regions=three-zones keys=60",
	"audit-keys":       "2 workload-param=audit=0.5",
	"initial":          "5",
	"amount-max":       "5000",
	"warehouses":       "2",
	"remote-payments":  "1",
	"hot-row.position": "1",
	"cmsc624.txn-time": "10ms",

	"tpcc.transactions":      "payment=1",
	"smallbank.transactions": "amalgamate=1",
	"sql.sql":                "simple-update",
	"sql.scale":              "2",
}

// otherValue returns a value that is far from the default, or "" if the declaration does not tell.
func otherValue(d param.Param) string {
	switch {
	case d.Kind == param.Bool:
		return fmt.Sprint(d.Default != "true")
	case len(d.Choices) > 1:
		return d.Choices[slices.IndexFunc(d.Choices, func(c string) bool { return c != d.Default })]
	case d.Kind == param.Duration: // a timeout matters only if it is short
		return fmt.Sprintf("%.0fns", max(d.Min, 100e3))
	case d.Dist:
		return "7ms"
	case d.Kind == param.Int:
		return "2"
	case d.Kind == param.Float, strings.HasPrefix(d.Help, "fraction"):
		return "0.7"
	default:
		return ""
	}
}

// paramProbes returns a probe for every parameter of the built-in protocols, policies and workloads.
func paramProbes() (all []paramProbe) {
	add := func(setting, owner string, params []param.Param) {
		for _, d := range params {
			if d.Name == pgbench.FilesName { // it holds the contents of the files that sql and schema name
				continue
			}
			to, context, _ := strings.Cut(cmp.Or(paramCases[owner+"."+d.Name], paramCases[d.Name], strings.ReplaceAll(otherValue(d), " ", "~")), " ")
			p := paramProbe{setting, owner, d, params, to, context}
			if c := d.Requires; c.Above {
				p.context += " " + p.assign(c.Param, map[bool]string{true: "1s", false: "2"}[param.Find(params, c.Param).Kind == param.Duration])
			} else if c.Param != "" {
				p.context += " " + p.assign(c.Param, c.Value)
			}
			all = append(all, p)
		}
	}
	for _, name := range builtinProtocols() {
		add("protocol", name, txnproto.MustProtocol(name).Params)
	}
	for _, d := range []policy.Decision{policy.ForRetry, policy.ForAdmission, policy.ForGranting} {
		for _, p := range policy.All(d) {
			if _, external := registry.Extended(registry.Kind(d), p.Name); !external {
				add(string(d), p.Name, p.Params)
			}
		}
	}
	for _, w := range workloads.Workloads() {
		if _, external := registry.Extended(registry.Workload, w.Name); !external {
			add("workload", w.Name, w.Params)
		}
	}
	return all
}

// assign returns the word that gives a value to a parameter of the probe's owner. ~ stands for a space.
func (p paramProbe) assign(name, value string) string {
	value = strings.ReplaceAll(value, " ", "~")
	if p.setting == "workload" {
		return "workload-param=" + name + "=" + value
	}
	return "param=" + p.owner + "." + name + "=" + value
}

// expand returns the runs of the probe's owner with further settings, and the notes on them.
func (p paramProbe) expand(settings string) ([]spec.Run, []string, error) {
	settings = p.setting + "=" + p.owner + " " + settings
	workload := "ycsb"
	for _, word := range strings.Fields(settings) {
		if name, ok := strings.CutPrefix(word, "workload="); ok {
			workload = name
		}
	}
	s := spec.New()
	for _, word := range strings.Fields("protocol=2pl " + shortAndBusy + usualSettings[workload] + usualSettings[p.owner] + settings) {
		name, value, _ := strings.Cut(strings.ReplaceAll(word, "~", " "), "=")
		if err := s.Set(name, value); err != nil {
			return nil, nil, err
		}
	}
	runs, err := s.Expand()
	return runs, s.Notes(), err
}

// isNamedIn reports whether one of a spec's notes says that the parameter has no effect.
func (p paramProbe) isNamedIn(notes []string) bool {
	return slices.ContainsFunc(notes, func(n string) bool {
		subject, _, found := strings.Cut(n, " has no effect")
		return found && slices.Contains(strings.FieldsFunc(subject, func(c rune) bool { return strings.ContainsRune(" .=", c) }), p.Name)
	})
}

// The outcomes of a probe, besides effective.
const (
	refused  = "refused"
	reported = "reported as not applying"
	silent   = "silently ignored"
)

// try returns the outcome of the probe under some settings. It fails the test if a report is false.
func (p paramProbe) try(t *testing.T, settings string, cache resultCache) string {
	t.Helper()
	old, _, errOld := p.expand(settings)
	new, notes, errNew := p.expand(settings + " " + p.assign(p.Name, p.to))
	if errOld != nil || errNew != nil {
		return refused
	}
	// Any verdict will do, because an extreme value may well keep a protocol from making progress.
	before, after := cache.result(t, old[0]), cache.result(t, new[0])
	same := before.Digest == after.Digest && before.ValueDigest == after.ValueDigest && before.Verdict == after.Verdict
	inSpec := p.isNamedIn(notes)
	inRun := slices.ContainsFunc(after.NoteDetails, func(n note.Note) bool {
		return n.Kind == finding.SettingIgnored && n.Args.Subject == p.Name || n.Kind == finding.WaitClauseIgnored && p.Name == workloads.WaitParam
	})
	switch {
	case inSpec && !same:
		t.Errorf("it has an effect, but the notes are %q:\n%s", notes, after.Command)
		return effective
	case !same:
		return effective
	case inSpec || inRun:
		return reported
	default:
		return silent
	}
}

// testParams checks that each parameter has an effect in the context of its probe, and that it has one or is reported
// under the usual settings. It tries one parameter in n. Except under the build tag long, it tries a parameter that several
// owners share under only one of them.
func testParams(t *testing.T, n int) {
	cache, tried := resultCache{}, map[string]bool{}
	for i, p := range paramProbes() {
		shared := p.Name + p.Default + p.Help
		if tried[shared] && suite.Choose(t, true, false) {
			continue
		}
		tried[shared] = true
		if !suite.Samples(t, n, i) {
			continue
		}
		t.Run(p.owner+"."+p.Name, func(t *testing.T) {
			if got := p.try(t, p.context, cache); got != effective {
				_, _, err := p.expand(p.context + " " + p.assign(p.Name, p.to))
				t.Fatalf("the value %q is %s (%v): want an entry in paramCases under which it has an effect", p.to, got, err)
			}
			if p.try(t, "", cache) == silent {
				t.Errorf("the value %q is silently ignored under the usual settings: want Requires or Needs in its declaration", p.to)
			}
		})
	}
}
