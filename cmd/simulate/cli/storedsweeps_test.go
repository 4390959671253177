package cli

import (
	"path/filepath"
	"strings"
	"testing"
)

func checkStoredPhases(t *testing.T, path string) {
	release, stored := filepath.Dir(path), fileText(t, path)
	wantValues(t, stored, stdoutOf(t, "report", release+"/phases", "--format", "json"), ".runs[].phases[]")
	again := stdoutOf(t, "run", "--link", oneLine(fileText(t, release+"/link-phases.txt")), "--format", "json")
	wantValues(t, stored, again, ".runs[].phases[]")
}

// The report must apply the sequential test, as the run did, and so name no winner for the higher skew.
func checkStoredAutomaticSeeds(t *testing.T, dir string) {
	var rows []string
	for _, line := range splitLines(fileText(t, dir+".txt")) {
		if strings.Contains(line, "/s ") {
			rows = append(rows, line)
		}
	}
	if len(rows) != 4 {
		t.Fatalf("the stored table has the rows %q, want four", rows)
	}
	wantOutput(t, "report "+dir, exitOK, rows...)
	wantOutput(t, "verify --parallel 1 "+dir, exitOK, "24 runs reproduced")
}

// The run files have no rows, so the report must take their names and colours from the directory's spec.
func checkStoredRows(t *testing.T, path string) {
	dir, stored := filepath.Dir(path)+"/rows", fileText(t, path)
	if colours := jsonValues(t, stored)[".runs[].row.colour"]; len(colours) != 2 {
		t.Fatalf("the stored rows have the colours %v, want two", colours)
	}
	wantValues(t, stored, stdoutOf(t, "report", dir, "--format", "json"), ".runs[]")
	wantOutput(t, "verify --parallel 1 "+dir, exitFailed, "all files match their checksums", "other results in 1 of 2 runs, under janus")
}
