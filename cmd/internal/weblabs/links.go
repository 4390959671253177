package weblabs

import (
	"slices"

	"interleave/cmd/internal/weblink"
	"interleave/course/labs/labreport"
	"interleave/internal/kernel/fault"
)

// linkTo returns the link that opens a case in another view, and the text of its button. Both are "" for a simulation
// without faults.
func linkTo(c *labreport.Case) (link, text string) {
	switch c.Kind {
	case labreport.Simulation:
		return clusterLink(c)
	case labreport.Sessions:
		return scheduleLink(c), "Edit the SQL"
	default:
		return scheduleLink(c), "Edit the schedule"
	}
}

func scheduleLink(c *labreport.Case) string {
	fields := []weblink.Field{{Name: "view", Value: "schedule"}, {Name: "schedule", Value: c.Source}, {Name: "protocol", Value: c.Protocol}}
	for _, p := range c.Params {
		fields = append(fields, weblink.Field{Name: "param", Value: c.Protocol + "." + p.Name + "=" + p.Value})
	}
	return weblink.Format(fields)
}

// clusterSettings are those of a case that the Cluster view keeps. A link cannot name a lab's SQL files, so bank transfers
// take their place.
var clusterSettings = []string{"shards", "machines", "replicas", "clients", "think", "election-timeout", "rpc-timeout", "fault", "crash"}

const clusterWorkload = "view=cluster&protocol=2pl&workload=bank&distribution=uniform&keys=12&network=2ms&duration=2s"

func clusterLink(c *labreport.Case) (link, text string) {
	var fields []weblink.Field
	for _, s := range c.Settings {
		if slices.Contains(clusterSettings, s.Name) {
			fields = append(fields, weblink.Field{Name: s.Name, Value: s.Value})
		}
	}
	plan, _ := fault.Parse(weblink.Value(fields, "fault")) // It is empty if the case has none.
	switch {
	case slices.ContainsFunc(plan, func(f fault.Fault) bool { return f.Kind == fault.ClientDeath }):
		// The view draws no commit that a client coordinates.
		return "view=cluster&scenario=unreplicated", "Compare with two-phase commit"
	case len(plan) > 0 || weblink.Value(fields, "crash") != "":
		return clusterWorkload + "&" + weblink.Format(fields), "Watch this fault on bank transfers"
	default:
		return "", ""
	}
}
