package spec

import (
	"slices"

	"interleave/internal/base/cpushare"
	"interleave/internal/base/message"
)

func sharedCPUsField() Field {
	f := textField(Field{
		Name: "shared-cpus", Group: groupCluster, Want: cpushare.Syntax, commaFree: true,
		help: message.Sprintf("who shares a pool of CPUs: none, all (the nodes and the clients), or groups such as clients+n1+n2/n3:4, "+
			"where :4 replaces %v; clients in a group pay %v", message.Setting("cpus"), message.Setting("cpu-message")),
	}, func(r *Run) *string { return &r.SharedCPUs })
	f.set = func(r *Run, s string) error {
		sharing, err := cpushare.Parse(s)
		if err != nil {
			return message.ErrorIn(f.Name, "in %q, %v: want %s", s, err, f.Want)
		}
		r.SharedCPUs = sharing.String()
		return nil
	}
	return f
}

// limitsCPUs reports whether any node has a limited number of CPUs.
func limitsCPUs(r *Run) bool {
	sharing, _ := cpushare.Parse(r.SharedCPUs) // Validate reports an error
	return r.CPUs > 0 || slices.ContainsFunc(sharing.Groups, func(g cpushare.Group) bool {
		return g.CPUs > 0 && len(g.Nodes) > 0
	})
}
