package reports

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"interleave/internal/testutil/fake"
)

// The packages behind these functions test their rules. This checks that the arguments arrive.
func TestFunctionsForward(t *testing.T) {
	old, new := []*Result{fake.Run("a", 100, 1, "fsync", "1ms")}, []*Result{fake.Run("b", 50, 1, "fsync", "2ms")}
	regressed, slower := CompareNearest(old, new, 0.05), CompareNearest(old, old, 0.05)
	slower.AddSpeed(NewSpeed([]time.Duration{1e9, 1e9, 1e9}, []time.Duration{40e9, 40e9, 40e9}, old, old), "simulate compare a b")
	if !regressed.Worse || !slower.Worse {
		t.Errorf("worse with half the throughput: %v; with 40 times the CPU time: %v", regressed.Worse, slower.Worse)
	}
	unpaired, _ := Compare(
		[]*Result{fake.Run("a", 1, 1, "seed", 1), fake.Run("a", 1, 1, "seed", 2)},
		[]*Result{fake.Run("a", 1, 1, "seed", 3), fake.Run("a", 1, 1, "seed", 4)}, 0)
	cures := []Cure{{Name: "baseline", Result: old[0]}, {Name: "fast", Right: true, Result: old[0]}, {Name: "ordered", Right: true, Result: new[0]}}
	fixes, _ := CuresText("2pl", cures, Width)
	safe, _ := WriteCuresAvoiding(io.Discard, "2pl", cures, []string{"fast"}, Width)
	condition, err := ParseCondition("throughput < 60")
	if err != nil {
		t.Fatal(err)
	}
	thresholds, _ := CheckThresholds(condition.comparisons(), new, Width)
	for want, got := range map[string]string{
		"throughput −50%":       regressed.Findings()[0],
		"fsync 1ms → 2ms":       regressed.ChangedSettings(),
		"40.0× the CPU time":    slower.Text(Width),
		"seed 1,2 → 3,4":        unpaired.ChangedSettings(),
		"Recommended fix: fast": fixes,
		"ordered":               safe,
		"met throughput < 60":   oneLine(thresholds),
		"throughput < 60":       LimitsText(condition, nil, old, Width),
		"class long: ":          fmt.Sprint(Explain(fake.ThreeRuns()[2])),
	} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in %s", want, got)
		}
	}
}
