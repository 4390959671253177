package workloads

import "interleave/txnproto/engine/clienthook"

// origin says from where and when a request arrives. A generator embeds the origin of its next request, and each program
// keeps a copy.
type origin struct {
	// sender is the client that an arrival of an open loop stands for. It is known only if several zones share the generator;
	// otherwise the arrivals come from all clients alike.
	sender uint64
	known  bool

	progress clienthook.Progress
}

// SetOrigin implements clienthook.OriginSetter.
func (o *origin) SetOrigin(client uint64) { o.sender, o.known = client, true }

// SetProgress implements clienthook.ProgressSetter.
func (o *origin) SetProgress(p clienthook.Progress) { o.progress = p }
