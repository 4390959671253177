package store

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"interleave/internal/base/atomicfile"
)

// fitVersion is the version of the format of FitFile. Only the build that wrote a fit uses its contents.
const fitVersion = 1

// fitFile is the contents of FitFile, which is sealed like a run file.
type fitFile struct {
	Build   string `json:"build"`
	Sum     string `json:"sum"`
	Version int    `json:"version"`
	Fit     any    `json:"fit"`
}

func (m *Measurement) saveFit(fit any) error {
	text, err := encodeSealed(fitFile{m.Build, blankSum, fitVersion, fit})
	if err != nil {
		return err
	}
	return writeRunFile(filepath.Join(m.Dir, FitFile), m.Build, atomicfile.OwnPart, text)
}

// ReadFit decodes the fit of a measurement into the value that fit points to. If fit is nil, it only checks the file.
func ReadFit(dir string, fit any) error {
	name := filepath.Join(dir, FitFile)
	text, err := ReadText(name)
	if _, unreadable := errors.AsType[*fs.PathError](err); unreadable {
		return err
	}
	if !sealed(text) {
		return fmt.Errorf("%s %w", name, ErrDamaged)
	}
	file := fitFile{Fit: fit}
	err = json.Unmarshal(text, &file)
	if file.Version > fitVersion {
		err = fmt.Errorf("format version %d: want at most %d", file.Version, fitVersion)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}
