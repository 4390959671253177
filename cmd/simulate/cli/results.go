package cli

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"interleave/internal/base/reportjson"
	"interleave/reports"
	"interleave/sim/pool/store"
)

// readResults is like readStored, and records in the results of a directory which of its runs are missing.
func readResults(env *environment, path string) ([]*reports.Result, error) {
	results, err := readStored(env, path)
	if missing := store.Missing([]string{path}, results); missing != nil && !store.IsMeasurement(path) {
		setMissing(results, missing)
	}
	return results, err
}

// readStored reads stored results from a JSON file, a run file or an --out directory. The path "-"
// means standard input.
func readStored(env *environment, path string) ([]*reports.Result, error) {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return readRunDirectory(env, path)
	}
	if strings.HasSuffix(path, store.RunSuffix) {
		runs, _, err := readRunFile(path)
		return runs, err
	}
	in, err := openInput(path, env.in)
	if err != nil {
		return nil, badf("file: %w", err)
	}
	defer in.Close()
	results, err := reports.ReadJSON(in)
	switch _, inField := errors.AsType[*reportjson.FieldError](err); {
	case inField, errors.Is(err, reports.ErrNewerFormat):
		return nil, badf("%s: %w", path, err)
	case err != nil:
		return nil, badf("%s: %w: want the output of simulate run --format json", path, err)
	}
	return results, nil
}

// readRunFile is like store.ReadWithPrediction, but reports a damaged file as bad input.
func readRunFile(file string) ([]*reports.Result, string, error) {
	runs, build, err := store.ReadWithPrediction(file)
	if errors.Is(err, store.ErrDamaged) {
		err = fmt.Errorf("%w: restore the file, or repeat the simulate run command that wrote it", err)
	}
	return runs, build, bad(err)
}

// readRunDirectory reads the runs of an --out directory. They must come from one build, because a
// difference between two runs could otherwise be caused by the program.
func readRunDirectory(env *environment, dir string) ([]*reports.Result, error) {
	if store.IsMeasurement(dir) {
		results, err := store.ReadMeasurement(dir)
		if err != nil {
			return nil, badf("%w: restore the file, or give simulate report the directory's *%s files", err, store.RunSuffix)
		}
		return results, nil
	}
	files, planned, err := store.RunFiles(dir, env.err)
	if err != nil {
		return nil, err
	}
	if kinds := store.KindsIn(dir); len(files) == 0 && len(kinds) == 1 && kinds[0].RunsDir != "" {
		return readRunDirectory(env, filepath.Join(dir, kinds[0].RunsDir))
	}
	var all []*reports.Result
	build, first := "", ""
	for _, f := range files {
		runs, b, err := readRunFile(filepath.Join(dir, f))
		switch {
		case err != nil:
			return nil, err
		case first == "":
			build, first = b, f
		case b != build:
			return nil, badf("%s: contains runs from different builds, such as %s and %s: repeat the simulate run command with one build",
				dir, first, f)
		}
		all = append(all, runs...)
	}
	if !planned {
		store.Sort(all)
	}
	if len(all) == 0 && kindOfDir(dir) == sweepDir && !store.Exists(dir, store.SumsFile) {
		return nil, store.Unfinished(dir, "simulate run")
	}
	if len(all) == 0 {
		return nil, badf("%s: no runs found: want an --out directory in which a run or a measurement has finished", dir)
	}
	return all, nil
}
