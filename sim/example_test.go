package sim_test

import (
	"context"
	"fmt"

	"interleave/sim"
	"interleave/sim/spec"
)

// This example compares three protocols. The settings have the names of the command's flags, and a list of
// values gives one run for each.
func Example() {
	settings := spec.New()
	for _, setting := range [][2]string{
		{"protocol", "2pl,to,occ"},
		{"distribution", "zipfian"},
		{"keys", "100"},
		{"ops", "4"},
		{"warmup", "100ms"},
		{"requests", "200"},
		{"replication", "quorum"},
	} {
		if err := settings.Set(setting[0], setting[1]); err != nil {
			fmt.Println(err)
			return
		}
	}
	runs, err := settings.Expand()
	if err != nil {
		fmt.Println(err)
		return
	}
	for _, run := range runs {
		result, err := sim.Run(context.Background(), run, sim.Options{})
		if err != nil {
			fmt.Println(err)
			return
		}
		fmt.Printf("%-3s  %s, digest %.8s, %d committed, abort ratio %.3f\n",
			run.Protocol, result.Verdict, result.Digest, result.Committed, result.AbortRatio)
	}
	// Output:
	// 2pl  ok, digest 8cfab81c, 200 committed, abort ratio 0.482
	// to   ok, digest 54cd3e83, 200 committed, abort ratio 0.576
	// occ  ok, digest a57aeffd, 200 committed, abort ratio 0.697
}
