package spec

import (
	"cmp"
	"slices"
	"strconv"

	"interleave/internal/base/settingtable"
)

const addClientsName, maxOpenName = "add-clients", "max-open"

var baseMaxOpen, _ = strconv.Atoi(settingtable.Default(maxOpenName))

// openLimitFor returns the default of max-open. It leaves room for a queue beside the requests of all clients.
func openLimitFor(clients int) int { return min(max(baseMaxOpen, 2*clients), maxClients) }

// RaiseClients gives a run that AddsClients more of them. MaxOpen follows, unless it was given.
func (r *Run) RaiseClients(clients int) {
	isDefault := r.MaxOpen == openLimitFor(r.Clients) && !r.origin.gives(maxOpenName)
	if clients > r.Clients && isDefault {
		r.MaxOpen = openLimitFor(clients)
	}
	r.Clients = clients
}

func addClientsField() Field {
	return boolField(Field{
		Name: addClientsName, Group: groupClients, single: true, load: true,
		Help: "raise the clients of an open loop while their number is its bottleneck; true by default unless that number is given",
	}, func(r *Run) *bool { return &r.AddClients })
}

// AddsClients reports whether Clients is a minimum, which sim.Run raises while it is the bottleneck. Changing Clients
// disables that.
func (r *Run) AddsClients() bool { return r.AddClients && r.Rate > 0 && hasDefaultClients(r) }

func hasDefaultClients(r *Run) bool {
	givesClients := func(p phase) bool { return p.get("clients") != "" }
	byDefault := cmp.Or(regionalDefault(r, "clients"), strconv.Itoa(baseClients))
	return strconv.Itoa(r.Clients) == byDefault && !slices.ContainsFunc(r.phases.list, givesClients)
}

// chooseAddClients sets add-clients in a run whose load is chosen. A number that the spec gives is kept even if it equals
// the default.
func (d defaults) chooseAddClients(r *Run) {
	d.setAgain(addClientsName, r)
	r.AddClients = r.AddsClients() && (d.given.has(addClientsName) || !d.given.has("clients"))
}
