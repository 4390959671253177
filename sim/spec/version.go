package spec

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/registry"
)

// A spec's version selects the defaults of that release. Defaults can depend on other settings,
// so listing their values would not pin a sweep: keys is 100,000 for ycsb and 1,000 for bank.
//
// To change a default, add a release and record the old value in formerDefaults. When you
// add a release, list the protocols of the previous one in releasedProtocols.
const versionName = "version"

// releases are in ascending order. The last is this build's.
var releases = []string{"0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0"}

func currentRelease() string { return releases[len(releases)-1] }

// releasedProtocols are the built-in protocols by the release that added them. Any other is new in this build.
var releasedProtocols = map[string]string{
	"0.1.0": "2pl 2pl-basic 2pl-nowait 2pl-ordered 2pl-timeout 2pl-waitdie 2pl-woundwait calvin mv2pl mvto occ occ-forward " +
		"occ-parallel occ-version rc si silo ssi tictoc to to-strict to-thomas",
	"0.2.0": "innodb postgres sqlite",
	"0.4.0": "aria bamboo cockroach etcd foundationdb maat none percolator polaris spanner",
}

// allProtocols returns what "all" means under the spec's version: the built-in protocols of that
// release, and those of other modules.
func (s *Spec) allProtocols() []string {
	if !s.atMost(releases[len(releases)-2]) {
		return protocolNames()
	}
	var released []string
	for _, release := range releases[:slices.Index(releases, s.Get(versionName))+1] {
		released = append(released, strings.Fields(releasedProtocols[release])...)
	}
	return slices.DeleteFunc(protocolNames(), func(name string) bool {
		_, external := registry.Extended(registry.Protocol, name)
		return !external && !slices.Contains(released, name)
	})
}

// pinAll gives "protocol: all" its meaning under the spec's version, whichever of the two was set first.
func (s *Spec) pinAll() {
	if s.givesAll {
		s.given["protocol"] = given{s.allProtocols(), s.given["protocol"].by}
	}
}

func (s *Spec) atMost(release string) bool {
	return slices.Index(releases, s.Get(versionName)) <= slices.Index(releases, release)
}

// setVersion accepts 0.2, 0.2.0 and v0.2.1 alike: patch releases do not change defaults.
func (s *Spec) setVersion(text string, by source) error {
	for _, release := range releases {
		if strings.HasPrefix(strings.TrimPrefix(text, "v")+".", strings.TrimSuffix(release, "0")) {
			s.given[versionName] = given{[]string{release}, by}
			s.pinAll()
			return nil
		}
	}
	return fmt.Errorf("version: the defaults of %q are unknown to this release: want one of %s, or a newer Interleave", text, strings.Join(releases, ", "))
}

// unversionedHeader begins the specs printed by releases that did not record their version.
const unversionedHeader = "# A setting behind a # has its default, shown as the runs have it."

// printedBy recognises an unversioned spec by comments that only one release printed. Any one is
// enough, since people delete lines. It returns "" for a hand-written spec.
func printedBy(text []byte) string {
	has := func(marks ...string) bool {
		return slices.ContainsFunc(marks, func(m string) bool { return bytes.Contains(text, []byte(m)) })
	}
	switch {
	case has("#protocol: [2pl, to, occ] # concurrency", "#keys: 10000 # rows in the database", "0 is uniform, 1.2 is extreme",
		"wait for their next attempt included", "# a retry draws new keys", "completed after the warm-up\n"):
		return "0.1.0"
	case has("# which of warmup and requests are minimums"):
		return "0.3.0"
	case has(unversionedHeader, "for each of them unless it is given", "needed more attempts counts as starved"):
		return "0.2.0"
	default:
		return ""
	}
}
