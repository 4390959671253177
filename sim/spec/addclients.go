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

// AddsClients reports whether Clients is a minimum, which sim.Run raises while it is the bottleneck. Assigning another
// number to Clients disables that.
func (r *Run) AddsClients() bool { return r.AddClients && r.Rate > 0 && mayAddClients(r) }

// mayAddClients reports whether the number of clients is the default, or was given together with add-clients.
func mayAddClients(r *Run) bool {
	givesClients := func(p phase) bool { return p.get("clients") != "" }
	isMinimum := hasDefaultClients(r) || r.Clients == r.minClients
	return isMinimum && !slices.ContainsFunc(r.phases.list, givesClients)
}

func hasDefaultClients(r *Run) bool {
	return strconv.Itoa(r.Clients) == cmp.Or(regionalDefault(r, "clients"), strconv.Itoa(baseClients))
}

// takeClientsAsMinimum is called if add-clients was given, so that it applies to any number of clients.
func takeClientsAsMinimum(r *Run) {
	r.minClients = 0
	if r.AddClients && !hasDefaultClients(r) {
		r.minClients = r.Clients
	}
}

// chooseAddClients sets add-clients in a run whose load is chosen. Unless the spec gives add-clients, a number that it
// gives is kept even if it equals the default.
func (d defaults) chooseAddClients(r *Run) {
	d.setAgain(addClientsName, r)
	isGiven := d.given.has(addClientsName)
	if isGiven {
		takeClientsAsMinimum(r)
	}
	r.AddClients = r.AddsClients() && (isGiven || !d.given.has("clients"))
}
