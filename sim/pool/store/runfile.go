package store

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/input"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// runFile is what the file of a finished run holds: its result as --format json has it, which
// build of the program made it, and a checksum. A result that somebody has changed since, or
// a disk, must not pass for one that was measured.
type runFile struct {
	Build   string           `json:"build"` // first: see BuildIn
	Sum     string           `json:"sum"`   // see Seal
	Version int              `json:"version"`
	Runs    []*result.Result `json:"runs"` // one, or a prediction and its measurement
}

// RunSuffix tells the files of runs from others in their directory.
const RunSuffix = ".run.json"

// FileName is the name of the run's file. It depends on the run alone: another command
// that asks for the same run finds it.
func FileName(r *spec.Run) string {
	sum := sha256.Sum256([]byte(r.Identity()))
	return fmt.Sprintf("%s-%x%s", spec.Slug(r), sum[:6], RunSuffix)
}

// Save writes the run file path. part identifies the writer; see atomicfile.Create.
func Save(path, build, part string, runs ...*result.Result) error {
	text, err := EncodeRun(build, runs...)
	if err != nil {
		return err
	}
	return writeRunFile(path, build, part, text)
}

// RemoveRuns removes the intact run files of dir and of its probes, as far as it can. Other files stay.
func RemoveRuns(dir string) {
	probes := filepath.Join(dir, ProbesDir)
	for _, dir := range []string{probes, dir} {
		atomicfile.RemoveAbandoned(dir)
		_, names, _ := SplitRuns(dir, nil)
		for _, name := range names {
			if text, _ := ReadText(filepath.Join(dir, name)); sealed(text) {
				_ = atomicfile.Remove(filepath.Join(dir, name))
			}
		}
	}
	if info, err := os.Lstat(probes); err == nil && info.IsDir() {
		_ = os.Remove(probes) // unless it has other files
	}
}

// EncodeRun returns the text of a run file.
func EncodeRun(build string, runs ...*result.Result) ([]byte, error) {
	return encodeSealed(runFile{build, blankSum, result.FormatVersion, runs})
}

// blankSum makes room for a checksum.
var blankSum = strings.Repeat("0", sumDigits)

// encodeSealed returns the text of a file whose field sum is blankSum, with its checksum.
func encodeSealed(file any) ([]byte, error) {
	text, err := json.MarshalIndent(file, "", "  ")
	if err != nil {
		return nil, err
	}
	text = append(text, '\n')
	Seal(text)
	return text, nil
}

// BuildIn returns the build that made the run in a file, "" where that does not say.
func BuildIn(text []byte) string {
	d := json.NewDecoder(bytes.NewReader(text))
	for range 2 { // { and the first name
		t, err := d.Token()
		if err != nil || t != json.Delim('{') && t != "build" {
			return ""
		}
	}
	build, _ := d.Token()
	name, _ := build.(string)
	return name
}

// ErrDamaged reports a run file whose checksum does not match.
var ErrDamaged = errors.New("was changed after it was written")

// ReadRun returns the run in a file and the build that made it.
func ReadRun(name string) (*result.Result, string, error) {
	runs, build, err := ReadWithPrediction(name)
	if err != nil {
		return nil, "", err
	}
	return runs[len(runs)-1], build, nil
}

// ReadWithPrediction is like ReadRun, but a measured run follows its prediction.
func ReadWithPrediction(name string) ([]*result.Result, string, error) {
	text, err := ReadText(name)
	var unreadable *fs.PathError
	if errors.As(err, &unreadable) {
		return nil, "", err
	}
	runs, err := result.ReadJSON(bytes.NewReader(text))
	if intact := sealed(text); err != nil && (intact || errors.Is(err, result.ErrNewerFormat)) {
		return nil, "", fmt.Errorf("%s: %w", name, err)
	} else if !intact || len(runs) != 1 && !isPair(runs) {
		return nil, "", fmt.Errorf("%s %w", name, ErrDamaged)
	}
	return runs, BuildIn(text), nil
}

// Size limits in an --out directory.
const (
	maxStoredText  = spec.MaxFileBytes // a run, the spec or the checksums
	maxStoredBytes = 4 << 30           // bytes of data.csv, report.html or a figure that verify reads
)

// statStored refuses oversized files, and devices and pipes, which may never end.
func statStored(name string, limit int64) error {
	info, err := os.Stat(name)
	switch {
	case err != nil:
		return err
	case !info.Mode().IsRegular():
		err = errors.New("not a regular file")
	case info.Size() > limit:
		err = &input.TooLargeError{Limit: limit}
	default:
		return nil
	}
	return &fs.PathError{Op: "read", Path: name, Err: err}
}

// ReadBytes returns the exact content of a file in an --out directory.
func ReadBytes(name string) ([]byte, error) {
	limit := int64(maxStoredBytes)
	if filepath.Base(name) == SpecFile {
		limit = maxStoredText
	}
	if err := statStored(name, limit); err != nil {
		return nil, err
	}
	return atomicfile.Read(name, os.ReadFile)
}

// ReadText returns a text file of an --out directory as this program writes it, whatever git or
// an editor did to its encoding and line endings.
func ReadText(name string) ([]byte, error) {
	if err := statStored(name, maxStoredText); err != nil {
		return nil, err
	}
	text, err := atomicfile.Read(name, func(name string) ([]byte, error) { return input.ReadFile(name, maxStoredText) })
	if err != nil {
		return nil, err
	}
	return append(bytes.TrimRight(text, "\n"), '\n'), nil
}

const sumDigits = 2 * sha256.Size

// sumIn returns where the checksum is in the text of a file, and what it should be: the
// SHA-256 of all that is before it and after it. Without one, at is 0.
func sumIn(text []byte) (at int, sum string) {
	const before = "\n  \"sum\": \""
	at = bytes.Index(text, []byte(before)) + len(before)
	if at < len(before) || at+sumDigits > len(text) {
		return 0, ""
	}
	h := sha256.New()
	h.Write(text[:at])
	h.Write(text[at+sumDigits:])
	return at, hex.EncodeToString(h.Sum(nil))
}

// Seal writes the checksum into the text of a file, which has room for it.
func Seal(text []byte) {
	at, sum := sumIn(text)
	copy(text[at:], sum)
}

// sealed reports whether the text of a file is as it was written.
func sealed(text []byte) bool {
	at, sum := sumIn(text)
	return at > 0 && string(text[at:at+sumDigits]) == sum
}
