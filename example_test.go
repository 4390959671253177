package interleave_test

import (
	"context"
	"fmt"
	"log"

	"interleave/sim"
	"interleave/sim/spec"
)

// This example simulates two-phase locking and OCC on the same requests. The settings have the names
// of the command's flags, and a list of values gives one run for each.
func Example() {
	settings := spec.New()
	for _, setting := range [][2]string{
		{"protocol", "2pl,occ"},
		{"distribution", "zipfian"},
		{"warmup", "10ms"},
		{"requests", "100"},
		{"extend", "none"},
	} {
		if err := settings.Set(setting[0], setting[1]); err != nil {
			log.Fatal(err)
		}
	}
	runs, err := settings.Expand()
	if err != nil {
		log.Fatal(err)
	}
	for _, run := range runs {
		result, err := sim.Run(context.Background(), run, sim.Options{})
		if err != nil {
			log.Fatal(err)
		}
		fmt.Printf("%s: %s, %d committed\n", run.Protocol, result.Verdict, result.Committed)
	}
	// Output:
	// 2pl: ok, 100 committed
	// occ: ok, 100 committed
}
