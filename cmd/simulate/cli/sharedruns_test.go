package cli

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"interleave/internal/base/atomicfile"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

// sharedRunsVariable names a directory that lasts for one execution of the tests.
const sharedRunsVariable = "SIMULATE_TEST_RUNS"

// shared is an engine that simulates each distinct run once for all tests and their child processes, unless the run
// has an output besides its result. It does not suit a test of determinism.
func shared(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
	if o.History != nil || o.Trace != nil || o.Timeline != nil || o.Final != nil || o.Wall || r.DataDir != "" {
		return sim.Run(ctx, r, o)
	}
	key := sha256.Sum256(fmt.Append(nil, r.Identity(), r.Command(), o.RaftModel))
	path := filepath.Join(os.Getenv(sharedRunsVariable), fmt.Sprintf("%x", key))
	if text, err := os.ReadFile(path); err == nil {
		res := new(reports.Result)
		return res, json.Unmarshal(text, res)
	}
	res, err := sim.Run(ctx, r, o)
	if err != nil {
		return res, err
	}
	text, err := json.Marshal(res)
	if err != nil {
		return nil, err
	}
	return res, atomicfile.Write(path, atomicfile.OwnPart, string(text))
}
