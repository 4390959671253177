package nightly

import (
	"bytes"
	"os"

	"interleave/reports/analysis/regress"
)

// fileState says whether a file has changed since an earlier night.
type fileState int

const (
	unknown fileState = iota
	unchanged
	changed
)

// executableSince compares tonight's executable with that of an earlier night.
func (n *night) executableSince(id string) fileState {
	old, errOld := os.ReadFile(n.dir.path(nightsDir, id, executableFile))
	new, errNew := os.ReadFile(n.dir.path(stagingDir, executableFile))
	switch {
	case errOld != nil || errNew != nil:
		return unknown
	case bytes.Equal(old, new):
		return unchanged
	default:
		return changed
	}
}

// executableSinceBaseline is like executableSince, for the nights whose results make up the baseline.
func (n *night) executableSinceBaseline() fileState {
	state := n.executableSince(n.dir.baselineID)
	if len(n.baseline.gains) > 0 || state == unchanged && n.baseline.added != nil { // they may be from another executable
		return unknown
	}
	return state
}

// cause is the reason why runs differ from earlier ones. Runs are deterministic, so it is their settings and SQL
// files, the executable, or both.
type cause int

const (
	noCause cause = iota // no run differs, or the cause is unknown
	bySpec
	byExecutable
	byEither
	byNeither
	byProtocolFile
)

var causeTexts = map[cause]string{
	bySpec:       "The executable is unchanged, so the edit caused these changes.",
	byExecutable: "The settings are unchanged, so the new executable caused these changes.",
	byEither:     "The executable has changed too, so either it or the edit may be the cause.",
	byNeither:    "The settings and the executable are unchanged, so these runs do not repeat.",

	byProtocolFile: "The file of a protocol has changed, which may be the cause.",
}

func causeOf(rep *regress.Report, executable fileState) cause {
	edited := rep.Settings != nil
	switch {
	case rep.Different > 0 && rep.OtherCode:
		return byProtocolFile
	case rep.Different == 0, executable == unknown:
		return noCause
	case edited && executable == changed:
		return byEither
	case edited:
		return bySpec
	case executable == changed:
		return byExecutable
	default:
		return byNeither
	}
}
