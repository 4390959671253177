package spec

import "slices"

const (
	hotSetName      = "hot-set"
	hotSetShared    = "shared"
	hotSetPerClient = "per-client"
)

func hotSetField() Field {
	return choiceField(Field{
		Name: hotSetName, Group: groupClients, load: true, Choices: oneOf(hotSetShared, hotSetPerClient),
		Help: "with a count in every: shared moves one hot set for all clients; per-client, the default up to version 0.10, moves each client's by its own requests, so that they drift apart",
	}, func(r *Run) *string { return &r.HotSet })
}

// OwnHotSets reports whether each client moves a hot set of its own.
func (r *Run) OwnHotSets() bool { return r.HotSet == hotSetPerClient }

func (r *Run) movesHotSet() bool {
	return slices.Contains(r.workload().distributions(), "moving-hotspot")
}
