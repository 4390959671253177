//go:build long

package main

import (
	"encoding/csv"
	"flag"
	"math"
	"os"
	"slices"
	"strconv"
	"testing"
)

// injectedDelays describes the cluster of measured/raft-cluster.csv. Its delays were 200 times the defaults, so that CPU time
// did not matter. It was a prototype on hashicorp/raft and raft-boltdb over loopback TCP, with two-phase commit and its
// own implementations of 2pl, to and occ. The measurements have confidence intervals of ±3% to ±11%. They are
// development data, because they showed that the library's blocking had to be modelled.
const injectedDelays = "--network lognormal:11.69ms,0.1 --fsync lognormal:100.7ms,0.3 --backoff 200ms --backoff-max 20s " +
	"--start-spread 200ms --gc-interval 200ms --bandwidth 0 --disk-bandwidth 0 --cpu-op 0s --cpu-commit 0s --cpu-check 0s " +
	"--cpu-step 0s --cpu-message 0s --cpu-apply 0s --warmup 120s --duration 900s --replication quorum --check false"

var raftSeeds = flag.Int("raft-seeds", fewSeeds, "the number of seeds for each cell of TestRealRaftCluster")

// TestRealRaftCluster predicts the throughput of a real cluster, without fitting anything. With -v -raft-seeds 10 it prints
// the figures of the section "Raft clusters".
func TestRealRaftCluster(t *testing.T) {
	file, err := os.Open("measured/raft-cluster.csv")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	rows, err := csv.NewReader(file).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	errors := map[string][]float64{} // in percent, by the kind of log
	for _, row := range rows[1:] {
		cell := "--protocol " + row[0] + " " + row[1] + " " + row[2]
		measured, err := strconv.ParseFloat(row[3], 64)
		if err != nil {
			t.Fatal(err)
		}
		runs, err := measure([]string{injectedDelays + " " + cell}, *raftSeeds)
		if err != nil {
			t.Fatal(err)
		}
		predicted := throughput.over(runs[0]).mean
		percent := 100 * (predicted/measured - 1)
		t.Logf("%6.2f predicted, %6.2f measured, %+5.1f%%: %s", predicted, measured, percent, cell)
		errors[row[2]] = append(errors[row[2]], math.Abs(percent))
	}
	for log, all := range errors {
		slices.Sort(all)
		median, largest := (all[(len(all)-1)/2]+all[len(all)/2])/2, slices.Max(all)
		t.Logf("%s: %d cells, median error %.1f%%, largest %.1f%%", log, len(all), median, largest)
		if median > 4 || largest > 10 {
			t.Errorf("%s: want a median error of at most 4%%, and a largest of at most 10%%", log)
		}
	}
}
