package live

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

// A Link is a comparison that can be shared: its settings, with the version that ran it
// and the digest of what happened. It stands behind the # of the page's address, so that
// it never leaves the reader's machine.
type Link struct {
	Settings []Setting
	Version  string // "": not run yet
	Digest   string // of all runs together; "": not run yet
	Task            // of an exercise
}

// A Setting is one of package spec's, as its table of settings has it.
type Setting struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// ParseLink reads the address of a page with a link in it, or the link alone.
func ParseLink(address string) (Link, error) {
	address = strings.ReplaceAll(strings.TrimSpace(input.Unquote(address)), "&amp;", "&")
	if _, after, found := strings.Cut(address, "#"); found || strings.Contains(address, "://") {
		address = after
	}
	var l Link
	var goal string
	var fixed, free []string
	for _, pair := range strings.Split(address, "&") {
		if pair == "" {
			continue
		}
		name, value, _ := strings.Cut(pair, "=")
		value, err := url.QueryUnescape(value)
		if err != nil {
			return Link{}, fmt.Errorf("link: %q is not allowed: want a URL-encoded name=value pair", pair)
		}
		switch name {
		case "version":
			l.Version = value
		case "digest":
			l.Digest = value
		case "goal":
			goal = value
		case "fixed":
			fixed = append(fixed, value)
		case "free":
			free = strings.Split(value, ",")
		default:
			l.Settings = append(l.Settings, Setting{name, value})
		}
	}
	if len(l.Settings) == 0 {
		return Link{}, errors.New("link: no settings found: want a web UI link with settings after #")
	}
	if err := l.ask(goal, fixed, free); err != nil {
		return Link{}, err
	}
	return l, nil
}

// String writes the link as it stands behind the #.
func (l Link) String() string {
	var parts []string
	add := func(name, value string) {
		if value != "" {
			parts = append(parts, name+"="+strings.NewReplacer("%2C", ",", "%3A", ":", "%3D", "=").Replace(url.QueryEscape(value)))
		}
	}
	for _, s := range l.Settings {
		add(s.Name, s.Value)
	}
	add("goal", l.Goal)
	for _, f := range l.Fixed {
		add("fixed", f.Name+"="+f.Value)
	}
	add("free", strings.Join(l.Free, ","))
	add("version", l.Version)
	add("digest", l.Digest)
	return strings.Join(parts, "&")
}

// LinkTo returns the link to what s says. It always names the protocols. Other settings at their
// usual defaults are left out, unless the workload or the version has different defaults.
func LinkTo(s *spec.Spec) Link {
	short := linkWithout(s, s.AtDefault)
	if linked, err := short.Spec(); err == nil && slices.Equal(commands(linked), commands(s)) {
		return short
	}
	return linkWithout(s, func(string) bool { return false })
}

func commands(s *spec.Spec) []string {
	runs, _ := s.Expand() // an invalid spec has none
	all := make([]string, len(runs))
	for i := range runs {
		all[i] = runs[i].Command()
	}
	return all
}

func linkWithout(s *spec.Spec, omit func(setting string) bool) Link {
	var l Link
	for _, f := range spec.Fields() {
		texts := s.Texts(f.Name)
		if f.Name == "protocol" && texts == nil {
			texts = []string{s.Get(f.Name)}
		}
		if f.Outside || omit(f.Name) && f.Name != "protocol" {
			continue
		}
		for _, text := range texts {
			l.Settings = append(l.Settings, Setting{f.Name, text})
		}
	}
	for _, name := range []string{"together", "rows"} { // they select among the combinations
		for _, text := range s.Texts(name) {
			l.Settings = append(l.Settings, Setting{name, text})
		}
	}
	if !s.AtDefault("version") {
		l.Settings = append(l.Settings, Setting{defaultsName, s.Get("version")})
	}
	return l
}

// defaultsName is a link's name for the spec's version, where that differs from the version
// that ran it.
const defaultsName = "defaults"

// noFiles is what links know of the files around them.
type noFiles struct{}

// Open implements fs.FS.
func (noFiles) Open(name string) (fs.File, error) {
	return nil, fmt.Errorf("%s is a file, and links and the web UI cannot read files: pass it to simulate run", name)
}

// Spec returns the settings as a spec. Those that name files are refused: a link comes
// from somebody else.
func (l Link) Spec() (*spec.Spec, error) {
	s := spec.New()
	s.Files = noFiles{}
	_ = s.Set("version", l.Version) // an unknown version gets this one's defaults, and Verdict reports it
	for _, set := range l.Settings {
		if set.Name == defaultsName {
			set.Name = "version"
		}
		if slices.ContainsFunc(spec.Fields(), func(f spec.Field) bool { return f.Name == set.Name && f.Outside }) {
			return nil, fmt.Errorf("link: %s names a file: want a link without it", set.Name)
		}
		if err := s.Add(set.Name, set.Value); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// Ran returns the link with the digest of what its runs did.
func (l Link) Ran(results []*reports.Result) Link {
	l.Version, l.Digest = sim.Version, digestOf(results)
	return l
}

// Verdict says how results compare with those that the link was made from.
func (l Link) Verdict(results []*reports.Result) Sameness {
	switch {
	case l.Digest == "":
		return Unknown
	case l.Digest == digestOf(results):
		return Same
	case l.Version != sim.Version:
		return OtherVersion
	default:
		return Different
	}
}

// Sameness is how a comparison stands to the one in a link.
type Sameness string

// The ways.
const (
	Unknown      Sameness = ""        // the link does not tell
	Same         Sameness = "same"    // event by event
	OtherVersion Sameness = "version" // another version made the link, and the runs differ
	Different    Sameness = "differs" // although the version is the same
)

// digestOf is one digest for all runs: short enough for a link, long enough that two
// comparisons never share it by chance.
func digestOf(results []*reports.Result) string {
	h := sha256.New()
	for _, r := range results {
		h.Write([]byte(r.Digest))
	}
	return hex.EncodeToString(h.Sum(nil)[:8])
}
