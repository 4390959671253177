package weblink

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/shell"
)

// DefaultWatch is the comparison that the web UI opens with. Its runs choose their own lengths.
const DefaultWatch = "protocol=2pl,to,occ&distribution=zipfian&theta=0.9&replication=quorum"

// WithProtocols returns DefaultWatch or DefaultExperiment with other protocols, beside two built-in ones.
func WithProtocols(link string, protocols ...string) string {
	fields, _ := Parse(link) // It is a valid constant.
	fields[slices.IndexFunc(fields, func(f Field) bool { return f.Name == "protocol" })].Value = strings.Join(protocols, ",") + ",2pl,occ"
	return Format(fields)
}

// Value returns the last value of a field, or "".
func Value(fields []Field, name string) (value string) {
	for _, f := range fields {
		if f.Name == name {
			value = f.Value
		}
	}
	return value
}

// screenFields say what Watch or Experiment shows of a link's runs. They do not affect the runs.
var screenFields = []string{
	"view", "tour", "prediction", "start", "selected", "paused", // watch/address.js
	"shown", "page", "cursor", "listed", "varied", "variables", // experiment/state.js
}

// OfRuns returns the fields of a link without those that select a view or a part of it. If no others remain, it returns
// the view's default. For a view that shows no runs, it returns an error that names the right command.
func OfRuns(fields []Field) ([]Field, error) {
	rest := slices.DeleteFunc(slices.Clone(fields), func(f Field) bool { return slices.Contains(screenFields, f.Name) })
	switch view := Value(fields, "view"); view {
	case "":
		return rest, nil
	case "watch", "experiment":
		if len(rest) == 0 {
			return Parse(map[string]string{"watch": DefaultWatch, "experiment": DefaultExperiment}[view])
		}
		return rest, nil
	case "cluster":
		rest = WithoutClusterFields(rest)
		if len(rest) == 0 || Value(fields, "scenario") != "" && Value(fields, "fault") == "" {
			return nil, errors.New("link: it names a scenario of the Cluster view, but not its run: open it in the web UI, and use the link that is then shown")
		}
		return rest, nil
	case "schedule":
		return nil, errors.New("link: it is for the Schedule view, and has no runs: pass its text to simulate schedule")
	case "protocol":
		return nil, errors.New("link: it is for the Protocol view, and has no runs: download its code there, and pass the file to simulate test")
	case "labs":
		return nil, fmt.Errorf("link: it is for the Labs view, and has no runs: use simulate lab %s", input.Printable(shell.Portable(cmp.Or(Value(fields, "lab"), "NAME"))))
	default:
		return nil, fmt.Errorf("link: view %q is not allowed: want watch, cluster or experiment", view)
	}
}

// WithoutClusterFields returns the fields of a link of the Cluster view, except for those that do not affect its run.
func WithoutClusterFields(fields []Field) []Field {
	return slices.DeleteFunc(slices.Clone(fields), func(f Field) bool {
		return slices.Contains([]string{"view", "scenario", "txn", "at", "event", "outcome"}, f.Name)
	})
}
