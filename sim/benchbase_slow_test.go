//go:build slow

package sim_test

import (
	"fmt"
	"math"
	"testing"

	"interleave/sim/spec"
)

// benchBaseRun converts a BenchBase configuration of one TPC-C transaction, with a warehouse for each terminal.
func benchBaseRun(t *testing.T, transaction string, terminals int, rate string) spec.Run {
	t.Helper()
	const config = `<parameters>
		<type>POSTGRES</type><isolation>TRANSACTION_READ_COMMITTED</isolation>
		<scalefactor>%[1]d</scalefactor><terminals>%[1]d</terminals>
		<works><work><time>1</time><rate>%s</rate><weights>100</weights></work></works>
		<transactiontypes><transactiontype><name>%s</name></transactiontype></transactiontypes>
	</parameters>`
	s := spec.New()
	for _, setting := range [][2]string{{"requests", fmt.Sprint(30 + 3*terminals)}, {"warmup", "30ms"}, {"extend", "none"}} {
		if err := s.Set(setting[0], setting[1]); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Load("tpcc.xml", fmt.Appendf(nil, config, terminals, rate, transaction)); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	return runs[0]
}

// A BenchBase <rate> of more than 1.5 times the estimated capacity gives a closed loop. The estimate comes from a table
// of throughputs in package testbed, which has to be measured again when a default cost changes.
func TestBenchBaseCapacityFollowsTheDefaultCosts(t *testing.T) {
	for _, transaction := range []string{"NewOrder", "Payment", "OrderStatus", "Delivery", "StockLevel"} {
		for _, terminals := range []int{1, 48} {
			capacity := runOne(t, benchBaseRun(t, transaction, terminals, "unlimited")).Throughput
			isOpenLoop := func(factor float64) bool {
				return benchBaseRun(t, transaction, terminals, fmt.Sprint(factor*capacity)).Rate > 0
			}
			if !isOpenLoop(1.2) || isOpenLoop(1.9) {
				t.Errorf("%s, %d terminals: the estimate is not within 80%% to 127%% of the throughput, %.0f/s", transaction, terminals, capacity)
			}
		}
	}
}

// Each phase runs at its rate, in an open loop and also in the closed one that an unlimited phase calls for.
func TestBenchBasePhasesHaveTheirRatesAndWeights(t *testing.T) {
	const config = `<parameters><type>POSTGRES</type><terminals>8</terminals><works>
		<work><warmup>1</warmup><time>4</time><rate>200</rate><weights>100,0</weights></work>
		<work><time>2</time><rate>600</rate><weights>0,100</weights></work>
		<work><time>1</time><rate>%s</rate><weights>100,0</weights><active_terminals>1</active_terminals></work></works>
		<transactiontypes><transactiontype><name>ReadRecord</name></transactiontype>
		<transactiontype><name>InsertRecord</name></transactiontype></transactiontypes></parameters>`
	for _, last := range []string{"100", "unlimited"} {
		s := spec.New()
		if err := s.Load("ycsb.xml", fmt.Appendf(nil, config, last)); err != nil {
			t.Fatal(err)
		}
		runs, err := s.Expand()
		if err != nil {
			t.Fatal(err)
		}
		r := runOne(t, runs[0])
		if len(r.Phases) != 3 || (runs[0].Rate == 0) != (last == "unlimited") {
			t.Fatalf("last rate %s: %d phases at the rate %v", last, len(r.Phases), runs[0].Rate)
		}
		// Each count has a standard deviation of at most 3.6%.
		near := func(got, want float64) bool { return math.Abs(got/want-1) < 0.12 }
		first, second, inserts := r.Phases[0].Throughput.Mean, r.Phases[1].Throughput.Mean, float64(r.Classes[1].Committed)
		if !near(first, 200) || !near(second, 600) || !near(inserts, 1200) {
			t.Errorf("last rate %s: %.0f/s and %.0f/s, with %.0f inserts: want 200/s and 600/s, with 1,200", last, first, second, inserts)
		}
	}
}
