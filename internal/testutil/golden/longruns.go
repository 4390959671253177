package golden

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"testing"
)

// reference is a value from long runs, and a hash of the probe at the time of those runs.
type reference[T any] struct {
	Probe string `json:"probe"`
	Value T      `json:"value"`
}

// LongRuns returns the value of measure, which simulates long runs to obtain a test's expected value.
//
// The value is stored in the file at path, under key. probe describes the outcome of short runs of the same configuration,
// such as their digests. While it stays the same, the model is taken to be unchanged, and the stored value is returned.
// With -rewrite, the value is always measured, and stored.
func LongRuns[T any](t *testing.T, path, key, probe string, measure func() T) T {
	t.Helper()
	stored := map[string]reference[T]{}
	text, err := os.ReadFile(path)
	if err == nil {
		err = json.Unmarshal(text, &stored)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		t.Fatal(err)
	}
	hash := fmt.Sprintf("%.8x", sha256.Sum256([]byte(probe)))
	if !Rewriting() {
		if stored[key].Probe == hash {
			return stored[key].Value
		}
		t.Logf("%s is out of date, so the long runs are repeated; -rewrite stores them", path)
		return measure()
	}
	stored[key] = reference[T]{hash, measure()}
	if text, err = json.MarshalIndent(stored, "", "\t"); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, append(text, '\n'), 0o644); err != nil {
		t.Fatal(err)
	}
	return stored[key].Value
}
