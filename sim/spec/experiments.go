package spec

import (
	"embed"
	"path"
	"slices"
	"strings"
)

// builtinExperiments holds the built-in spec files. Each answers a question from the literature.
//
//go:embed experiments/*.yaml
var builtinExperiments embed.FS

const experimentExtension = ".yaml"

// Experiments returns the sorted names of the built-in experiments.
func Experiments() []string {
	files, err := builtinExperiments.ReadDir("experiments")
	if err != nil {
		panic("spec: experiments: " + err.Error())
	}
	var names []string
	for _, f := range files {
		names = append(names, strings.TrimSuffix(f.Name(), experimentExtension))
	}
	return names
}

// Experiment returns the spec file of a built-in experiment, or nil if there is none with that name.
func Experiment(name string) []byte {
	if !slices.Contains(Experiments(), name) {
		return nil
	}
	text, err := builtinExperiments.ReadFile(path.Join("experiments", name+experimentExtension))
	if err != nil {
		panic("spec: experiments: " + err.Error())
	}
	return text
}
