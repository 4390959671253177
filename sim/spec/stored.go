package spec

import (
	"encoding/json"
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/internal/base/semver"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/shell"
)

// This file reads the settings of stored results. Unlike a spec, a result keeps the rules of its release, because they
// describe how it was made.

// releaseOfResult returns assignments with only the version of a result. ok is false if that is a later release.
func releaseOfResult(version string) (given assignments, ok bool) {
	if version == "" {
		version = releases[0].version
	}
	given = assignments{}
	return given, given.setVersion(version, fromSpecFile) == nil
}

// StoredRun returns the run of a stored result, from its settings in JSON and the version that wrote it.
// Settings and parameters that the JSON omits get the values that they had in that version. It ignores the settings
// that no longer exist, and does not validate.
func StoredRun(settings []byte, version string) (Run, error) {
	var r Run
	if err := r.UnmarshalJSON(settings); err != nil {
		return r, err
	}
	given, ok := releaseOfResult(version)
	if !ok {
		return r, nil
	}
	if semver.Compare(given.version(), "0.12.0") <= 0 { // Such a run states max-open even if it followed the clients.
		r.origin = origin{}
	}
	var present map[string]json.RawMessage
	_ = json.Unmarshal(settings, &present) // UnmarshalJSON has validated it
	u := upgrader{given: given, defaults: changedSince(given.version())}
	u.applyParams(&r)
	err := r.ApplyFixedSettings() // the fixed settings depend on the parameters
	u.applySettingsExcept(&r, func(setting string) bool { return present[setting] != nil })
	if r.Design().cannotForcePages() != "" { // Up to version 0.4, such a run ignored the setting.
		r.PageWrites = "later" // value: the commits did not wait for the pages
	}
	return r, err
}

// RetiredSettings returns the values that the retired settings had by default, in a run that a version has stored. It omits those
// that stand for the current behaviour.
func RetiredSettings(r *Run, version string) (former []Change) {
	given, ok := releaseOfResult(version)
	if !ok {
		return nil
	}
	for _, d := range changedSince(given.version()) {
		if settingtable.IsRetired(d.setting) && d.applies(given, r) {
			former = append(former, Change{Setting: d.setting, Value: d.value})
		}
	}
	return former
}

// CurrentCommand returns a stored command of simulate run without the flags that no longer exist.
func CurrentCommand(stored string) string {
	c := shell.ParseCommand(stored)
	current := c
	for _, f := range c.Flags {
		commit, isCommit := strings.CutPrefix(f.Value, calvinCommit+"=")
		if settingtable.IsRetired(f.Name) {
			current = current.Without(f.Name)
		} else if f.Name == "param" && isCommit {
			current.Flags = slices.DeleteFunc(slices.Clone(current.Flags), func(other shell.Flag) bool { return other == f })
			if !c.Has("commit") {
				current = current.With("commit", commit)
			}
		}
	}
	if slices.Equal(current.Flags, c.Flags) {
		return stored
	}
	return current.String()
}

// ExperimentKey pairs the runs of different releases. It is the command of the run, without what a spec of the same
// experiment may leave to the release: the rules that have changed, and the parameters that make no difference.
func (r *Run) ExperimentKey() string {
	bare := r.Clone()
	bare.Shorten, bare.RunLength = true, lengthSingle
	bare.origin = origin{} // Up to version 0.12, a run did not know that a default was given.
	for i, owner := range paramOwnersOf(&bare) {
		for j := range owner.declared {
			d := &owner.declared[j]
			isIdle := param.IsConditional(d) && !metInPhase(&bare, i, d) && param.Unmet(d, owner.context()) != nil
			if name := owner.prefix + d.Name; isIdle || owner.prefix != "" && owner.values[name] == d.Canonical(d.Default) {
				delete(owner.values, name)
			}
		}
	}
	c := commandLine{run: &bare, defaultOf: (*Field).defaultIn}
	c.writeSettings()
	for _, release := range releases {
		for _, rule := range release.rules {
			c.flags = slices.DeleteFunc(c.flags, func(f commandFlag) bool {
				return f.name == rule.setting && f.value == rule.value || f.name == "param" && f.value == rule.setting+"="+rule.value
			})
		}
	}
	return c.text("simulate run", names.Shown)
}
