package fuzzer

import (
	"slices"
	"strings"
	"testing"

	"interleave/internal/kernel/fault"
	_ "interleave/internal/testutil/ballast"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/workloads"
)

func builtInProtocols() []string {
	var names []string
	for _, p := range txnproto.AllProtocols() {
		if !strings.HasPrefix(p.Name, "broken-") {
			names = append(names, p.Name)
		}
	}
	return names
}

// allRules returns the rule of every setting and parameter, by the key that it has in a case.
func allRules() map[string]rule {
	rules := map[string]rule{}
	for _, f := range fields {
		rules[f.Name] = ruleOfSetting(f)
	}
	for _, p := range txnproto.AllProtocols() {
		for _, d := range p.Params {
			rules["param."+d.Name] = ruleOfParam(d, protocolRules)
		}
	}
	for _, w := range workloads.Workloads() {
		for _, d := range ownParams(w) {
			rules["workload-param."+d.Name] = ruleOfParam(d, workloadRules)
		}
	}
	return rules
}

func TestEveryRowIsDrawnOrExcluded(t *testing.T) {
	rules := allRules()
	for key, r := range rules {
		if (len(r.values) == 0) == (r.excluded == "") {
			t.Errorf("%s: want either values or an exclusion in ranges.go", key)
		}
	}
	for file, own := range map[string]map[string]rule{"faultfree.go": faultFreeRules, "ordinary.go": ordinaryRules} {
		for name := range own {
			_, isSetting := rules[name]
			if _, isParam := rules["workload-param."+name]; !isSetting && !isParam {
				t.Errorf("%s has a rule for %s, which does not exist", file, name)
			}
		}
	}
	for prefix, exceptions := range map[string]map[string]rule{"": settingRules, "param.": protocolRules, "workload-param.": workloadRules} {
		for name := range exceptions {
			if _, ok := rules[prefix+name]; !ok {
				t.Errorf("ranges.go has a rule for %s, which does not exist", prefix+name)
			}
		}
	}
}

// checkCases checks n cases and returns the settings, workloads and fault kinds that they use.
func checkCases(t *testing.T, n int) map[string]bool {
	t.Helper()
	seen := map[string]bool{}
	space := Space{Seed: 1, Protocols: builtInProtocols()}
	for i := 1; i <= n; i++ {
		c, err := space.Case(i)
		if err != nil {
			t.Fatalf("case %d: %v", i, err)
		}
		r, err := c.Run()
		recovers := r.Duration >= c.plan.End()+r.Faults().Timeouts().Recovery()*9/10
		bounded := r.Requests > 0 || r.HasPhases() && (r.Rate > 0 || r.Think.Mean() > 0) // in its number of requests
		if err != nil || len(c.plan) > maxFaults || c.plan.HasFailures() && !recovers || !c.plan.HasFailures() && !bounded {
			t.Fatalf("case %d: %s: %v", i, r.Command(), err)
		}
		seen[r.Workload], seen[r.Replication] = true, true
		for _, s := range c.settings {
			seen[s.key()] = true
		}
		seen["phases"] = seen["phases"] || strings.Contains(strings.Join(c.phases, ""), "=")
		for _, f := range c.plan {
			seen[f.Kind.Name+" fault"] = true
			seen["unhealed"] = seen["unhealed"] || f.Duration == 0 && !f.Kind.StopsNodes() && f.Kind != fault.ClientDeath
		}
	}
	return seen
}

func TestCasesAreValid(t *testing.T) { checkCases(t, 10) }

func TestShareOfCasesWithoutFaults(t *testing.T) {
	crash := []*fault.Kind{fault.Crash}
	for _, c := range []struct {
		Space
		want int // of each protocol's 3 cases
	}{{Space{}, 1}, {Space{Kinds: crash}, 0}, {Space{Kinds: crash, FaultFree: true}, 1}, {Space{FaultFree: true}, 3}} {
		c.Seed, c.Protocols = 1, []string{"2pl", "occ"}
		faultFree := map[string]int{}
		for n := 1; n <= 6; n++ {
			drawn, err := c.Case(n)
			if err != nil {
				t.Fatal(err)
			}
			if protocol, _ := drawn.get("protocol"); !drawn.plan.HasFailures() {
				faultFree[protocol]++
			}
		}
		for _, protocol := range c.Protocols {
			if faultFree[protocol] != c.want {
				t.Errorf("%+v: cases without faults: %v", c, faultFree)
			}
		}
	}
}

func TestCaseDependsOnSeedAndNumberOnly(t *testing.T) {
	command := func(s Space, n int) string {
		c, err := s.Case(n)
		r, errRun := c.Run()
		if err != nil || errRun != nil {
			t.Fatal(err, errRun)
		}
		return r.Command()
	}
	one, two := Space{Seed: 1, Protocols: []string{"2pl"}}, Space{Seed: 2, Protocols: []string{"2pl"}}
	got := []string{command(one, 7), command(one, 8), command(two, 7)}
	if again := command(one, 7); again != got[0] || len(slices.Compact(slices.Sorted(slices.Values(got)))) != 3 {
		t.Errorf("%s\nthen %s", strings.Join(got, "\n"), again)
	}
}

func TestUnsoundCasesAreRefused(t *testing.T) {
	for _, c := range []struct {
		settings, plan string
		sound          bool
	}{
		{"protocol=2pl-basic workload=bank", "none", false},
		{"protocol=2pl-basic workload=bank param=recoverable=true", "none", true},
		{"protocol=si workload=bank", "none", true},
		{"protocol=si workload=smallbank", "none", false},
		{"protocol=2pl", "clock-jump=-300ms:n1@0s+1s,clock-jump=200ms:n1@0s+1s", false},
		{"protocol=2pl lease=400ms", "clock-jump=-300ms:n1@0s+1s,clock-jump=200ms:n1@0s+1s", true},
	} {
		if _, err := caseOf(t, c.settings, c.plan).Run(); (err == nil) != c.sound {
			t.Errorf("%s, %s: %v", c.settings, c.plan, err)
		}
	}
}

func caseOf(t *testing.T, settings, plan string) Case {
	t.Helper()
	faults, err := fault.Parse(plan)
	if err != nil {
		t.Fatal(err)
	}
	c := Case{plan: faults, seed: 1000, patience: recoveries}
	for s := range strings.FieldsSeq(settings) {
		name, value, _ := strings.Cut(s, "=")
		c = c.with(setting{name, value, name == "protocol"})
	}
	return c
}

func TestMaxShards(t *testing.T) {
	for _, most := range []int{1, 2} {
		for n := 1; n <= suite.Choose(t, 3, 40); n++ {
			c, errCase := Space{Seed: 1, Protocols: []string{"2pl", "occ"}, MaxShards: most}.Case(n)
			if r, err := c.Run(); errCase != nil || err != nil || r.Shards > most {
				t.Errorf("case %d has %d shards, want at most %d (%v, %v)", n, r.Shards, most, errCase, err)
			}
		}
	}
}
