package verdicts

import (
	"bytes"
	"cmp"
	_ "embed"
	"encoding/json/v2"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

//go:embed testdata/planted.go
var plantedSource []byte

// build builds the executables that the judgement needs, and makes the paths of the given ones absolute.
func (j *judge) build() (err error) {
	for _, path := range []*string{&j.simulate, &j.before} {
		if *path == "" {
			continue
		}
		if *path, err = filepath.Abs(*path); err != nil {
			return err
		}
	}
	if j.simulate == "" {
		j.simulate = filepath.Join(j.scratch, "simulate.exe")
		if err := buildSimulate(j.simulate); err != nil {
			return err
		}
	}
	if !slices.Contains(j.parts, "nightly") {
		return nil
	}
	j.slower = filepath.Join(j.scratch, "slower.exe")
	return buildSlower(j.slower, program{dir: j.scratch})
}

// buildSlower builds simulate with the engine of testdata/planted.go. An overlay leaves the source unchanged.
func buildSlower(path string, scratch program) error {
	const mainFile, call = "cmd/simulate/cli/main.go", "runProcess(sim.Run)"
	source, err := os.ReadFile(mainFile)
	if err != nil {
		return err
	}
	if !bytes.Contains(source, []byte(call)) {
		return fmt.Errorf("cannot plant a loss: %s has no call %s", mainFile, call)
	}
	overlay, err := json.Marshal(map[string]map[string]string{"Replace": {
		mainFile: filepath.Join(scratch.dir, "main.go"),
		filepath.Join(filepath.Dir(mainFile), "planted.go"): filepath.Join(scratch.dir, "planted.go"),
	}})
	err = cmp.Or(err,
		scratch.write("main.go", bytes.Replace(source, []byte(call), []byte("runProcess(runWithPlantedLoss)"), 1)),
		scratch.write("planted.go", plantedSource),
		scratch.write("overlay.json", overlay))
	if err != nil {
		return err
	}
	return buildSimulate(path, "-overlay", filepath.Join(scratch.dir, "overlay.json"))
}

func buildSimulate(path string, flags ...string) error {
	args := slices.Concat([]string{"build", "-o", path}, flags, []string{"./cmd/simulate"})
	if out, err := exec.Command("go", args...).CombinedOutput(); err != nil {
		return fmt.Errorf("go build: %w: %s", err, out)
	}
	return nil
}
