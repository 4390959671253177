package spec

import (
	"slices"

	"interleave/internal/engine/fault"
	"interleave/txnproto/commit"
)

const serviceFailoverName = "service-failover"

func serviceFailoverField() Field {
	f := boolean(Field{
		Name: serviceFailoverName, Group: groupFaults, Default: "true", omitDefault: true,
		Help: "with faults of services or zones: the timestamp oracle and a system's services fail over to standbys in other zones",
	}, func(r *Run) *bool { return &r.ServiceFailover })
	f = only("protocol", "a timestamp oracle, or a system whose services fail over", (*Run).canFailOver, f)
	return only("fault", "a fault of a service or a zone", (*Run).needsStandbys, f)
}

func (r *Run) canFailOver() bool {
	return r.HasOracle() || slices.ContainsFunc(r.Services(), func(t commit.ServiceType) bool { return t.Failover != commit.NoFailover })
}

func (r *Run) needsStandbys() bool {
	if !r.hasPlan() {
		return false
	}
	plan, _ := fault.Parse(r.Fault) // Validate reports an error
	return plan.NeedsStandbys()
}
