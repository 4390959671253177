package spec

import (
	"slices"

	"interleave/txnproto/commit"
	"interleave/txnproto/commit/coordinatorlog"
	"interleave/txnproto/commit/twophase"
)

// commitNames returns the values of the setting commit.
func commitNames() []string {
	names := []string{commit.Default, twophase.Protocol.Name, coordinatorlog.Protocol.Name}
	for _, p := range commit.Protocols() {
		if !slices.Contains(names, p.Name) {
			names = append(names, p.Name)
		}
	}
	return names
}
