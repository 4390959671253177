// Package fault parses fault plans and injects them into a run. Conditions holds the faults in
// effect; nodes, clients and the replication layer consult it for their own messages, events
// and clocks. The failure model is described in docs/concepts/model.md.
package fault
