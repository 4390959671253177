//go:build long

package rng

import (
	"os"
	"os/exec"
	"regexp"
	"testing"
)

// The test compiles the package for an architecture on which the compiler fuses multiplications and
// additions, and searches the assembly for fused instructions. The golden values would also detect them
// there, but this test names the line. The rule float-fma of tools/lint checks the source.
func TestNoFusedInstructions(t *testing.T) {
	cmd := exec.Command("go", "build", "-gcflags=interleave/internal/kernel/rng=-S", "interleave/internal/kernel/rng")
	cmd.Env = append(os.Environ(), "GOARCH=arm64", "GOOS=linux", "CGO_ENABLED=0")
	listing, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, listing)
	}
	if !regexp.MustCompile(`\bFMULD\b`).Match(listing) {
		t.Fatal("the listing holds no product at all: was nothing compiled?")
	}
	for _, line := range regexp.MustCompile(`(?m)^.*\bFN?M(ADD|SUB)D\b.*$`).FindAll(listing, -1) {
		t.Errorf("%s", line)
	}
}
