package label

import (
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/registry"
	"interleave/internal/render/prose"
)

// ProtocolName returns the full name of a protocol for use inside a sentence, such as "two-phase locking" for 2pl. A
// protocol of another module, and etcd, have only their registered names.
func ProtocolName(protocol string) string {
	if name, ok := names.ProtocolTitles[protocol]; ok && !registry.Replaced(registry.Protocol, protocol) {
		return name
	}
	return protocol
}

// ProtocolTitle is like ProtocolName, for a heading or the start of a sentence.
func ProtocolTitle(protocol string) string {
	name := ProtocolName(protocol)
	if name == protocol {
		return name
	}
	return prose.Capitalized(name)
}

// FullName returns the full name of a protocol, followed by the name of one of its variants in a table, as in "two-phase
// locking (2pl parallel)". It omits whichever of the two adds nothing.
func FullName(protocol, variant string) string {
	switch name := ProtocolName(protocol); {
	case name == protocol:
		return variant
	case strings.EqualFold(name, variant):
		return name
	default:
		return name + " (" + variant + ")"
	}
}
