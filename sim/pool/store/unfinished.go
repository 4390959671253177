package store

import (
	"interleave/internal/base/exit"
	"interleave/internal/base/input"
)

var searchCommands = map[Kind]string{
	Limits: "simulate run --until", Tuning: "simulate tune", Sensitivity: "simulate sensitivity", Calibration: "simulate calibrate",
}

// Command returns the command that executes a search of this kind.
func (k Kind) Command() string { return searchCommands[k] }

// Unfinished returns the error for an --out directory whose command has not completed.
func Unfinished(dir, command string) error {
	return exit.Badf("%s is unfinished, because %s failed, was interrupted or has run only in parts: repeat that command without --part", input.Printable(dir), command)
}

// CheckFinished returns an error if a search of one of the kinds has not finished in dir.
func CheckFinished(dir string, kinds ...Kind) error {
	for _, kind := range kinds {
		if Exists(dir, kind.PendingFile()) {
			return Unfinished(dir, kind.Command())
		}
	}
	return nil
}

// CheckAutoSeeds returns an error if dir has a sweep with automatic seeds that has not finished. It may have stopped between
// two looks, where [Missing] finds nothing.
func CheckAutoSeeds(dir string) error {
	if s := SpecIn(dir); s != nil && s.HasAutoSeeds() && !Exists(dir, SumsFile) {
		return Unfinished(dir, "simulate run")
	}
	return nil
}
