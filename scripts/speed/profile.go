//go:build unix

package main

import (
	"bytes"
	"context"
	"runtime/pprof"
	"slices"
	"strings"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/shell"
	"interleave/sim"
	"interleave/sim/spec"
)

// releaseProfile is the CPU profile that guides the optimization of release builds.
const releaseProfile = "scripts/release.pgo"

// profiledFlags are a mix of what users run, about a CPU minute in all.
var profiledFlags = []string{
	"--protocol 2pl,to,occ,si --replication quorum --distribution uniform --keys 1000000 --requests 300000",
	"--protocol 2pl,to,occ,si,ssi,mvto,silo,calvin --replication quorum --distribution zipfian --requests 30000",
	"--protocol 2pl,occ --distribution uniform --requests 100000",
	"--protocol 2pl,si --replication quorum --workload tpcc --clients 40 --requests 50000",
	"--protocol postgres,innodb --replication quorum --workload sql --scale 10 --requests 30000",
}

func writeProfile(ctx context.Context) error {
	sim.TuneProcess() // the profile is for the command
	var profile bytes.Buffer
	if err := pprof.StartCPUProfile(&profile); err != nil {
		return err
	}
	defer pprof.StopCPUProfile()
	for _, flags := range profiledFlags {
		if err := execute(ctx, flags+" --warmup 100ms"); err != nil {
			return err
		}
	}
	pprof.StopCPUProfile()
	return atomicfile.Write(releaseProfile, atomicfile.OwnPart, profile.String())
}

// execute executes the runs of a command line through the library.
func execute(ctx context.Context, flags string) error {
	runs, err := expand(shell.Split(flags))
	for i := 0; i < len(runs) && err == nil; i++ {
		_, err = sim.Run(ctx, runs[i], sim.Options{})
	}
	return err
}

// expand returns the runs of a command line in which every flag has a value.
func expand(flags []string) ([]spec.Run, error) {
	s := spec.New()
	for pair := range slices.Chunk(flags, 2) {
		if err := s.Set(strings.TrimPrefix(pair[0], "--"), pair[1]); err != nil {
			return nil, err
		}
	}
	return s.Expand()
}
