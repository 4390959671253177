package live

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strconv"
	"strings"

	"interleave/cmd/internal/timelines"
	"interleave/cmd/internal/weblink"
	"interleave/internal/base/protofile"
	"interleave/internal/base/settingtable"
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

	// During names the phase that Watch shows. It is "" for the whole run, and changes no run and no verdict.
	During string

	point string // the index of the only run to show, when a point of a chart is selected
}

// A Setting is one of package spec's, as its table of settings has it.
type Setting struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// ParseLink reads the address of a page with a link in it, or the link alone.
func ParseLink(address string) (Link, error) {
	fields, err := weblink.Parse(address)
	if err != nil {
		return Link{}, err
	}
	if fields, err = weblink.OfRuns(fields); err != nil {
		return Link{}, err
	}
	experiment, err := weblink.ExperimentOf(fields)
	if err != nil {
		return Link{}, err
	}
	var l Link
	var fixed []string
	for _, f := range fields {
		name, value := f.Name, f.Value
		switch name {
		case "version":
			l.Version = value
		case "digest":
			l.Digest = value
		case "goal":
			l.Goal = value
		case "task":
			l.Text = value
		case "isolation":
			l.Isolation = value
		case "fixed":
			fixed = append(fixed, value)
		case "free":
			l.Free = strings.Split(value, ",")
		case "during":
			l.During = value
		case "point":
			l.point = value
		default:
			if experiment.IsSetting(name) {
				l.Settings = append(l.Settings, Setting(f))
			}
		}
	}
	if len(l.Settings) == 0 {
		return Link{}, errors.New("link: no settings found: want a web UI link with settings after #")
	}
	if err := l.ask(fixed); err != nil {
		return Link{}, err
	}
	return l, nil
}

// String writes the link as it stands behind the #.
func (l Link) String() string {
	fields := l.settingFields()
	for i := range fields {
		if f := &fields[i]; f.Name == "protocol" {
			f.Value = protofile.WithHashes(f.Value)
		}
	}
	add := func(name, value string) { fields = append(fields, weblink.Field{Name: name, Value: value}) }
	add("point", l.point)
	add("during", l.During)
	add("task", l.Text)
	add("goal", l.Goal)
	add("isolation", l.Isolation)
	for _, f := range l.Fixed {
		add("fixed", f.Name+"="+f.Value)
	}
	add("free", strings.Join(l.Free, ","))
	add("version", l.Version)
	add("digest", l.Digest)
	return weblink.Format(fields)
}

func (l Link) settingFields() (fields []weblink.Field) {
	for _, s := range l.Settings {
		fields = append(fields, weblink.Field(s))
	}
	return fields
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
		if f.Name == "protocol" {
			texts = []string{strings.Join(s.ProtocolsOfCopy(), ",")}
		}
		if f.Outside || omit(f.Name) && f.Name != "protocol" {
			continue
		}
		for _, text := range texts {
			l.Settings = append(l.Settings, Setting{f.Name, text})
		}
	}
	for _, name := range settingtable.SweepRules {
		for _, text := range s.Texts(name) {
			l.Settings = append(l.Settings, Setting{name, text})
		}
	}
	if !s.AtDefault("version") {
		l.Settings = append(l.Settings, Setting{weblink.DefaultsField, s.Get("version")})
	}
	return l
}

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
	fields := spec.Fields()
	for _, set := range l.Settings {
		if set.Name == weblink.DefaultsField {
			set.Name = "version"
		}
		if slices.ContainsFunc(fields, func(f spec.Field) bool { return f.Name == set.Name && f.Outside }) {
			return nil, fmt.Errorf("link: %s names a file: want a link without it", set.Name)
		}
		if err := s.AddStored(set.Name, set.Value); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// Open returns the spec and the runs of a link, or the reason why the web UI rejects it.
func (l Link) Open() (*spec.Spec, []spec.Run, error) {
	s, err := l.Spec()
	if err != nil {
		return nil, nil, err
	}
	runs, err := s.Expand()
	if err != nil {
		return s, nil, err
	}
	if len(runs) > weblink.MaxRuns || l.Goal != "" && len(runs) > timelines.MaxRuns {
		return s, runs, fmt.Errorf("link: the settings expand to %d runs: want at most %d in the web UI, or %d in an exercise", len(runs), weblink.MaxRuns, timelines.MaxRuns)
	}
	if l.point == "" {
		return s, runs, nil
	}
	i, err := strconv.Atoi(l.point)
	if err != nil || i < 0 || i >= len(runs) {
		return s, nil, fmt.Errorf("link: point %q is not allowed: want the index of one of the %d runs", l.point, len(runs))
	}
	return s, runs[i : i+1], nil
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

// Difference says why results differ from those that the link was made from, or returns "" if they do not.
func (l Link) Difference(results []*reports.Result) string {
	const differ = "The results differ from the original: the link "
	var files []string
	for reference := range strings.SplitSeq(weblink.Value(l.settingFields(), "protocol"), ",") {
		if f := protofile.Find(reference); f != nil {
			files = append(files, f.Base())
		}
	}
	switch verdict := l.Verdict(results); {
	case verdict == OtherVersion:
		return differ + "is from Interleave " + l.Version + ", and this is " + sim.Version + "."
	case verdict != Different:
		return ""
	case files != nil:
		return differ + "is probably from older code in " + strings.Join(files, " or ") + "."
	default:
		return differ + "was edited, or comes from another build of this version."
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
