package spec

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/registry"
)

// A spec's version selects the defaults of that release. Writing the default values into the spec would not have
// the same effect, because within one sweep a default can depend on other settings: keys is 100,000 for ycsb and
// 1,000 for bank.
//
// To change a default, add a release and record the old value in defaultChanges. When you
// add a release, list the protocols of the previous one in releasedProtocols.
const versionName = "version"

// allProtocols returns what "all" means under the spec's version: the built-in protocols of that
// release, and those of other modules.
func (a assignments) allProtocols() []string {
	if !a.versionAtMost(releases[len(releases)-2]) {
		return protocolNames()
	}
	var released []string
	for _, release := range releases[:slices.Index(releases, a.version())+1] {
		released = append(released, strings.Fields(releasedProtocols[release])...)
	}
	return slices.DeleteFunc(protocolNames(), func(name string) bool {
		_, external := registry.Extended(registry.Protocol, name)
		return !external && !slices.Contains(released, name)
	})
}

// resolveAll expands "protocol: all" under the spec's version, whichever of the two was set first.
func (a assignments) resolveAll() {
	if protocols := a["protocol"]; protocols.all {
		protocols.values = a.allProtocols()
		a["protocol"] = protocols
	}
}

// version returns the release whose defaults apply.
func (a assignments) version() string {
	if a.has(versionName) {
		return a[versionName].values[0]
	}
	return currentRelease()
}

func (a assignments) versionAtMost(release string) bool {
	return slices.Index(releases, a.version()) <= slices.Index(releases, release)
}

// setVersion sets the spec's version. It treats 0.2, 0.2.0 and v0.2.1 alike, because patch releases do not
// change defaults.
func (a assignments) setVersion(text string, from source) error {
	for _, release := range releases {
		if strings.HasPrefix(strings.TrimPrefix(text, "v")+".", strings.TrimSuffix(release, "0")) {
			a[versionName] = assignment{values: []string{release}, source: from}
			a.resolveAll()
			return nil
		}
	}
	return fmt.Errorf("version: the defaults of %q are unknown to this release: want one of %s, or a newer Interleave", text, strings.Join(releases, ", "))
}
