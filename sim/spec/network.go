package spec

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"time"
	"unicode"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/internal/base/rtttable"
	"interleave/internal/base/units"
	"interleave/internal/base/zones"
	"interleave/internal/kernel/rng"
)

// The setting network never holds a file name. The file is read when it is named, and its matrix
// becomes the value, so storing or printing a run does not depend on the file.

const (
	networkName      = "network"
	localLatencyName = "local-latency"
	orMatrixFile     = ", or a CSV file of round-trip times"

	// matrixPattern matches a matrix and the name of a file with an extension.
	matrixPattern = `^` + zones.MatrixPrefix + `|\.[a-zA-Z]+([#:].*)?$`
)

func networkField() Field {
	return networkValued(Field{
		Name: networkName, Group: groupCluster, alternatives: otherNetworks, Choices: networkNames, Times: true,
		help: message.Sprintf("network preset%v, CSV or Markdown file of round-trip times (RTT) between zones in ms (FILE:a+b selects zones), or one-way message latency (distribution)", seeList("networks")),
	}, func(r *Run) *string { return &r.Network })
}

// networkValued completes a field whose value is a network.
func networkValued(f Field, p func(*Run) *string) Field {
	f = choiceField(f, p)
	setNamed := f.set
	f.set = func(r *Run, s string) error {
		if !zones.IsMatrix(s) {
			if err := setNamed(r, s); err != nil {
				return fmt.Errorf("%w%s", err, orMatrixFile)
			}
			return nil
		}
		m, err := zones.ParseMatrix(s)
		if err != nil {
			return message.ErrorIn(f.Name, "%w", err)
		}
		*p(r) = m.String()
		return nil
	}
	return f
}

func regionDelayField() Field {
	f := durationField(Field{
		Name: "region-delay", Group: groupCluster, alternatives: usualOr("50ms"),
		Want: "a round-trip time such as 50ms, from 0s to " + units.Duration(zones.MaxRoundTrip),
		Help: "time added to the round trip between every two different zones, half in each direction",
	}, func(r *Run) *time.Duration { return &r.RegionDelay })
	set := f.set
	f.set = func(r *Run, s string) error {
		if v, err := f.parse(s); err == nil && v.Duration > zones.MaxRoundTrip {
			return f.invalid(s)
		}
		return set(r, s)
	}
	return f
}

func localLatencyField() Field {
	return durationField(Field{
		Name: localLatencyName, Group: groupCluster, alternatives: usualOr("10µs"),
		help: message.Sprintf("latency of a message within a node, as from a stored procedure to a local shard; if %v is given as a duration and is shorter, that applies instead", message.Setting(networkName)),
	}, func(r *Run) *time.Duration { return &r.LocalLatency })
}

// embedMatrices replaces each file name in a value of the setting network by the matrix in that file.
func (p *parser) embedMatrices(f *Field, text string) (string, error) {
	if f.Name != networkName && f.Name != regionsName {
		return text, nil
	}
	parts := splitDists(text)
	if len(parts) > 1 && p.files.isFile(text) {
		parts = []string{text}
	}
	selecting := "" // the previous value, if it selects zones
	for i, part := range parts {
		value := input.Unquote(strings.TrimSpace(part))
		name, selection, ok := p.files.cutMatrixFile(value)
		if !ok && selecting != "" && !zones.IsMatrix(value) && f.set(&Run{}, value) != nil {
			return "", message.ErrorIn(f.Name, "%q is not a network, and a comma separates networks: want + between zones, as in %s+%s", value, selecting, value)
		}
		if selecting = ""; strings.Contains(selection, ":") {
			selecting = value
		}
		if !ok {
			continue
		}
		m, notes, err := p.files.readMatrix(name, selection)
		if err != nil {
			return "", message.ErrorIn(f.Name, "%w", err)
		}
		for _, note := range notes {
			p.notes.addf("%s: %s: %v", f.Name, value, note)
		}
		if parts[i] = m.String(); len(parts) > 1 || p.given[f.Name].values != nil {
			p.notes.add(fmt.Sprintf("%s: %s is shown as %s", f.Name, value, zones.Label(parts[i])))
		}
	}
	return strings.Join(parts, ","), nil
}

// cutMatrixFile splits a value of the setting network, such as wan.md#2:east+west, into a file name and a
// selection. ok is false if it names no file. Every other meaning of the value takes precedence over a file of
// that name.
func (in *inputFiles) cutMatrixFile(value string) (name, selection string, ok bool) {
	if _, err := rng.ParseDist(value); err == nil || zones.IsMatrix(value) || slices.Contains(networkNames(), input.Choice(value, networkNames())) {
		return "", "", false
	}
	const maxNameBytes = 4096
	for _, isName := range []func(string) bool{in.isFile, hasExtension} {
		if isName(value) {
			return value, "", true
		}
		for i, c := range value[:min(len(value), maxNameBytes)] {
			if (c == ':' || c == '#') && isName(value[:i]) {
				return value[:i], value[i:], true
			}
		}
	}
	return "", "", false
}

// hasExtension reports whether a name ends in a dot and letters, as no preset or distribution does.
func hasExtension(name string) bool {
	letters := strings.TrimPrefix(path.Ext(name), ".")
	return letters != "" && !strings.ContainsFunc(letters, func(c rune) bool { return !unicode.IsLetter(c) })
}

func (in *inputFiles) readMatrix(name, selection string) (m zones.Matrix, notes []message.Message, err error) {
	file, err := in.open(name)
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		return m, nil, fmt.Errorf("%s cannot be read: %w", name, pathErr.Err)
	} else if err != nil { // A file system that refuses a file says why in its own words.
		return m, nil, err
	}
	defer file.Close()
	text, err := input.Read(name, file, rtttable.MaxBytes)
	if err != nil {
		return m, nil, err
	}
	selected, err := rtttable.ParseSelection(selection)
	if err == nil {
		m, notes, err = rtttable.Read(string(text), selected)
	}
	if err != nil {
		return m, nil, fmt.Errorf("%s: %w", name, err)
	}
	return m, notes, nil
}
