package spec

import (
	"strconv"
	"testing"
)

// Settings listed in together are swept in lockstep, and crossed with all other settings.
func TestTogether(t *testing.T) {
	s := New()
	file := "together: [machines, clients]\nmachines: [3, 5, 7]\nclients: [30, 50, 70]\nprotocol: [2pl, occ]\nreplication: [quorum, none]\ndistribution: uniform\n"
	if err := s.Load("f.yaml", []byte(file)); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil || len(runs) != 3*2*2 {
		t.Fatalf("%d runs, %v; want 12", len(runs), err)
	}
	for _, r := range runs {
		if r.Clients != 10*r.Machines {
			t.Errorf("%d clients on %d machines", r.Clients, r.Machines)
		}
	}
	for machines, want := range map[string]string{"3": "", "3,5": "together: nodes has 2 values but clients has 3: want the same number"} { // order: each is set anew
		if err := s.Set("machines", machines); err != nil {
			t.Fatal(err)
		}
		runs, err := s.Expand()
		if want == "" && (err != nil || len(runs) != 3*2*2) || want != "" && (err == nil || err.Error() != want) {
			t.Errorf("machines %s: %d runs, %v; want %q", machines, len(runs), err, want)
		}
	}
}

// A workload parameter can be swept in lockstep with machines.
func TestParametersTogether(t *testing.T) {
	s := New()
	file := "workload: tpcc\ntogether: [warehouses, machines]\nworkload-param:\n  warehouses: [3, 5]\n  value-bytes: [10, 20]\nmachines: [3, 5]\nprotocol: 2pl\n"
	if err := s.Load("f.yaml", []byte(file)); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil || len(runs) != 2*2 {
		t.Fatalf("%d runs, %v; want 4", len(runs), err)
	}
	for _, r := range runs {
		if r.WorkloadParam["warehouses"] != strconv.Itoa(r.Machines) {
			t.Errorf("%s warehouses on %d machines", r.WorkloadParam["warehouses"], r.Machines)
		}
	}
}
