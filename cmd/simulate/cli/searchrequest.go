package cli

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"
	"testing/fstest"

	"interleave/experiments/outfiles"
	"interleave/internal/base/input"
	"interleave/internal/base/reportjson"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
	"interleave/sim/spec/testbed"
)

// newSearchRequest returns the text of a request. REQUIRES: the search has been planned from the settings.
func newSearchRequest(s *settingsFlags, options any) (string, error) {
	r := outfiles.Request{Defaults: s.defaults, Files: s.inputs.contents}
	for _, given := range s.given {
		r.Settings = append(r.Settings, given.name+"="+given.value)
	}
	if err := recordSpec(&r, *s); err != nil {
		return "", err
	}
	return r.Text(options)
}

// recordSpec records the spec file or the link. A spec is printed anew, which embeds the files that it names.
func recordSpec(r *outfiles.Request, s settingsFlags) error {
	if testbed.Detect(s.text) != testbed.None {
		text, err := input.Read(s.file, bytes.NewReader(s.text), spec.MaxFileBytes)
		r.Testbed, r.Spec = s.file, string(text)
		return err
	}
	if s.file == "" && s.link == "" {
		return nil
	}
	s.given, s.defaults = nil, ""
	alone, err := s.load(nil)
	if err != nil {
		return err
	}
	for line := range strings.Lines(alone.YAML()) {
		if !strings.HasPrefix(line, "#") {
			r.Spec += line
		}
	}
	return nil
}

// restoreSearch returns the plan of a request that this release has stored.
func restoreSearch(kind store.Kind, text string) (*searchPlan, error) {
	r, err := outfiles.ReadRequest(text)
	if err != nil {
		return nil, err
	}
	s := &settingsFlags{defaults: r.Defaults, inputs: &inputFiles{contents: r.Files, sealed: true}}
	if r.Spec != "" {
		s.file, s.text = cmp.Or(r.Testbed, "spec"), []byte(r.Spec)
	}
	for _, given := range r.Settings {
		name, value, _ := strings.Cut(given, "=")
		s.given = append(s.given, setting{name, value})
	}
	switch kind {
	case store.Limits:
		return restoreWith(s, r.Options, planLimits)
	case store.Tuning:
		return restoreWith(s, r.Options, planTuning)
	case store.Sensitivity:
		return restoreWith(s, r.Options, planSensitivity)
	case store.Calibration:
		return restoreWith(s, r.Options, planCalibration)
	default:
		panic("simulate: unknown kind of search")
	}
}

// restoreWith decodes the options of a request, and plans its search. It discards the notes on the settings.
func restoreWith[Options any](s *settingsFlags, text []byte, plan func(*environment, *settingsFlags, *Options) (*searchPlan, error)) (*searchPlan, error) {
	var options Options
	if err := reportjson.Decode(text, &options); err != nil {
		return nil, fmt.Errorf("options: %w", err)
	}
	return plan(&environment{in: strings.NewReader(""), err: io.Discard}, s, &options)
}

// inputFiles is the file system of the files that flags name. It keeps their contents for a request.
type inputFiles struct {
	contents map[string][]byte // by the name that the user gave
	sealed   bool              // contents comes from a request, so no other file exists
}

// Open implements fs.FS.
func (in *inputFiles) Open(name string) (fs.File, error) {
	text, known := in.contents[name]
	if !known && in.sealed {
		return nil, &fs.PathError{Op: "open", Path: name, Err: fs.ErrNotExist}
	}
	if !known {
		f, err := os.Open(name)
		if err != nil {
			return nil, err
		}
		defer f.Close()
		if text, err = io.ReadAll(io.LimitReader(f, spec.MaxFileBytes+1)); err != nil { // Each parser has a lower limit.
			return nil, err
		}
		in.contents[name] = text
	}
	return fstest.MapFS{"file": {Data: text}}.Open("file")
}
