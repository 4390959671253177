package spec

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/registry"
)

// A spec's version selects the defaults of that release. Writing the default values into the spec would not have
// the same effect, because within one sweep a default can depend on other settings: keys is 100,000 for ycsb and
// 1,000 for bank. So a spec keeps its version, and each run is upgraded when the sweep builds it.
const versionName = "version"

func currentRelease() string { return releases[len(releases)-1].version }

// allProtocols returns what "all" means under the spec's version: the built-in protocols of that
// release, and those of other modules.
func (a assignments) allProtocols() []string {
	if a.version() == currentRelease() {
		return protocolNames()
	}
	var released []string
	for _, release := range releases[:a.releaseIndex()+1] {
		released = append(released, strings.Fields(release.protocols)...)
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

// releaseIndex returns the position of the spec's version in releases.
func (a assignments) releaseIndex() int {
	version := a.version()
	return slices.IndexFunc(releases, func(r release) bool { return r.version == version })
}

// setVersion sets the spec's version. It treats 0.2, 0.2.0 and v0.2.1 alike, because patch releases do not
// change defaults.
func (a assignments) setVersion(text string, from source) error {
	var known []string
	for _, release := range releases {
		known = append(known, release.version)
		if strings.HasPrefix(strings.TrimPrefix(text, "v")+".", strings.TrimSuffix(release.version, "0")) {
			a[versionName] = assignment{values: []string{release.version}, source: from}
			a.resolveAll()
			return nil
		}
	}
	return fmt.Errorf("version: the defaults of %q are unknown to this release: want one of %s, or a newer Interleave", text, strings.Join(known, ", "))
}
