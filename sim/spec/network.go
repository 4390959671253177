package spec

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/zones"
	"interleave/sim/rng"
)

// The setting network never holds a file's name. A file is read when it is named, and its matrix
// becomes the value, so everything that stores or prints a run is independent of the file.

const (
	networkName  = "network"
	orAMatrix    = ", or a CSV file of round-trip times"
	maxFileBytes = 1 << 20

	// matrixPattern matches a matrix and the usual names of its file.
	matrixPattern = `^` + zones.MatrixPrefix + `|\.([cCtT][sS][vV]|txt|TXT)$`
)

func networkField() Field {
	f := choice(Field{
		Name: networkName, Group: groupCluster, Default: "lan", Choices: networkNames, Times: true,
		Help: "network preset (see: simulate list networks), CSV file of round-trip times between zones in ms, or one-way message latency (distribution)",
	}, func(r *Run) *string { return &r.Network })
	setNamed := f.set
	f.set = func(r *Run, s string) error {
		if !zones.IsMatrix(s) {
			if err := setNamed(r, s); err != nil {
				return fmt.Errorf("%w%s", err, orAMatrix)
			}
			return nil
		}
		m, err := zones.ParseMatrix(s)
		if err != nil {
			return fmt.Errorf("%s: %w", networkName, err)
		}
		r.Network = m.String()
		return nil
	}
	return f
}

// embedMatrices replaces the files that text names for the setting network by their matrices.
func (s *Spec) embedMatrices(f *Field, text string) (string, error) {
	if f.Name != networkName {
		return text, nil
	}
	parts := splitDists(text)
	if len(parts) > 1 && s.isFile(text) {
		parts = []string{text}
	}
	for i, part := range parts {
		if name := input.Unquote(strings.TrimSpace(part)); s.namesMatrixFile(name) {
			m, err := s.readMatrix(name)
			if err != nil {
				return "", fmt.Errorf("%s: %w", networkName, err)
			}
			if parts[i] = m.String(); len(parts) > 1 || s.given[networkName].values != nil {
				s.note(fmt.Sprintf("%s: %s is shown as %s", networkName, name, zones.Label(parts[i])))
			}
		}
	}
	return strings.Join(parts, ","), nil
}

// namesMatrixFile gives every other meaning of a value precedence over a file of that name.
func (s *Spec) namesMatrixFile(value string) bool {
	if _, err := rng.ParseDist(value); err == nil || zones.IsMatrix(value) || slices.Contains(networkNames(), input.Choice(value, networkNames())) {
		return false
	}
	return slices.Contains([]string{".csv", ".tsv", ".txt"}, strings.ToLower(path.Ext(value))) || s.isFile(value)
}

func (s *Spec) readMatrix(name string) (zones.Matrix, error) {
	file, err := s.open(name)
	if err != nil {
		return zones.Matrix{}, fmt.Errorf("%s cannot be read: %w", name, cause(err))
	}
	defer file.Close()
	text, err := input.Read(name, file, maxFileBytes)
	if err != nil {
		return zones.Matrix{}, err
	}
	m, err := zones.ReadCSV(string(text))
	if err != nil {
		return zones.Matrix{}, fmt.Errorf("%s: %w", name, err)
	}
	return m, nil
}
