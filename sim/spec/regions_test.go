package spec

import (
	"fmt"
	"strings"
	"testing"
)

func regionalSpec(t *testing.T, settings string) *Spec {
	t.Helper()
	s := New()
	for pair := range strings.FieldsSeq("protocol=2pl " + settings) {
		name, value, _ := strings.Cut(pair, "=")
		if err := s.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

func TestRegionalDefaults(t *testing.T) {
	const five = "regions=five-regions "
	for settings, want := range map[string]string{ // order: each is a test of its own
		five: "5 nodes, 5 shards, 3 replicas, 25 clients, multi-home=0.1",
		five + "machines=10 shards=15 clients=24": "10 nodes, 15 shards, 3 replicas, 24 clients, multi-home=0.1",
		five + "workload-param=multi-home=0":      "5 nodes, 5 shards, 3 replicas, 25 clients, multi-home=0",
		five + "workload-param=foreign-home=1":    "5 nodes, 5 shards, 3 replicas, 25 clients, foreign-home=1 multi-home=0",
		five + "workload=tpcc shards=3":           "5 nodes, 3 shards, 3 replicas, 25 clients, warehouses=5",
		"regions=rtt:a=0.1/60;b=60/0.1":           "2 nodes, 2 shards, 2 replicas, 10 clients, multi-home=0.1",
		"network=five-regions":                    "5 nodes, 3 shards, 3 replicas, 24 clients, ",

		"network=five-regions workload-param=foreign-home=0": "5 nodes, 5 shards, 3 replicas, 24 clients, foreign-home=0",
	} {
		s := regionalSpec(t, settings)
		runs, err := s.Expand()
		if err != nil {
			t.Fatalf("%s: %v", settings, err)
		}
		r := &runs[0]
		params := strings.ReplaceAll(r.Get("workload-param"), "\n", " ")
		if got := fmt.Sprintf("%d nodes, %d shards, %d replicas, %d clients, %s", r.Machines, r.Shards, r.Replicas, r.Clients, params); got != want {
			t.Errorf("%s: got %s, want %s", settings, got, want)
		}
		flags := strings.NewReplacer("simulate run", "", "'", "").Replace(r.Command())
		flags = strings.ReplaceAll(strings.ReplaceAll(flags, " ", "="), "=--", " ")
		printed := New()
		if err := printed.Load("printed.yaml", []byte(s.YAML())); err != nil {
			t.Fatal(err)
		}
		original, _ := r.MarshalJSON()
		for _, again := range []*Spec{regionalSpec(t, flags), printed} {
			repeated, err := again.Expand()
			if err != nil {
				t.Fatalf("%s: %v", settings, err)
			}
			if text, _ := repeated[0].MarshalJSON(); string(text) != string(original) {
				t.Errorf("%s is repeated as\n%s, want\n%s", settings, text, original)
			}
		}
	}
}

func TestImpossibleHomesAreRefused(t *testing.T) {
	const five = "regions=five-regions "
	for settings, want := range map[string]string{ // order: each is a test of its own
		"regions=lan":                             "regions: lan has a single zone",
		"workload-param=foreign-home=0":           "foreign-home needs a network of several zones",
		five + "network=three-zones":              "conflicts with regions five-regions",
		five + "shards=4":                         "no row has its home in sao-paulo",
		five + "leaders=tokyo client-zones=tokyo": "needs a second home",
		five + "keys=40":                          "want more keys",
		five + "mix=e":                            "inserts and scans can access any shard",
		five + "protocol=etcd":                    "has one shard",
		five + "classes=local:1:ops=2":            `class name "local" is reserved`,
		five + "classes=a:19:ops=1;b:1:ops=2":     "want at most 0.05",

		five + "workload=bank workload-param=audit=0.3":                        "want at least 0.3",
		five + "workload=smallbank workload-param=multi-home=0.25":             "want at most 0.2",
		five + "workload-param=multi-home=0.6 workload-param=foreign-home=0.5": "want a sum of at most 1",
	} {
		if _, err := regionalSpec(t, settings).Expand(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", settings, err, want)
		}
	}
}
