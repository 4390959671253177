package regress

import (
	"maps"
	"slices"

	"interleave/internal/base/input"
	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
	"interleave/workloads/sql/sqlpack"
)

// Naming says which settings identify the runs of a report. A setting that differs between the old and the new
// side has no single value, so it is left out of the names of runs.
type Naming struct {
	Distinguishing []string       // the settings that distinguish the runs of one side
	Changed        []string       // the other settings that differ between the sides
	Protocol       *SettingChange // nil unless the protocol differs between the sides
}

// SettingChange is a setting in which runs differ from their counterparts.
type SettingChange struct {
	Setting  string
	Old, New string // "" if that side lacks the setting
	// File and Edit are set only for the setting that holds the SQL files. That setting gives one SettingChange
	// for each file that differs, with Old and New empty.
	File string
	Edit FileEdit
	// Protocols lists the protocols that the change affects. It is set only if the setting's default depends on
	// the protocol, and some of the compared protocols are unaffected.
	Protocols []string
}

// FileEdit is how an SQL file differs between the sides.
type FileEdit int

// The edits.
const (
	NotAFile FileEdit = iota
	FileAdded
	FileRemoved
	FileChanged
)

func (s SettingChange) equal(o SettingChange) bool {
	return s.Setting == o.Setting && s.Old == o.Old && s.New == o.New && s.File == o.File && s.Edit == o.Edit
}

// diffSettings records the settings in which the runs of each pair differ, and how runs are named.
func (rep *Report) diffSettings(settings, apart []string, groups []runGroup, files sqlFiles) {
	rep.Naming.Distinguishing = apart
	var compared []*result.Result
	affected := map[int][]*result.Result{} // by index in Settings
	for _, g := range groups {
		_, new := sides(g.pairs)
		for _, p := range g.pairs[:len(new)] { // further pairs are crossed, and differ only in their seeds
			compared = append(compared, p.new)
			var differing []string
			for _, n := range settings {
				if result.SameSetting(p.old, p.new, n) || p.followsPeak(n) {
					continue
				}
				differing = append(differing, n)
				if !slices.Contains(apart, n) {
					rep.Naming.Changed = append(rep.Naming.Changed, n)
				}
				for _, change := range g.settingChanges(n, p, files) {
					at := slices.IndexFunc(rep.Settings, change.equal)
					if at < 0 {
						at, rep.Settings = len(rep.Settings), append(rep.Settings, change)
					}
					if n == "protocol" {
						rep.Naming.Protocol = &change
					} else if n == "logic" || settingtable.Named(n).DependsOnProtocol() {
						affected[at] = append(affected[at], p.new)
					}
				}
			}
			rep.OtherModel = rep.OtherModel || p.showsOtherModel(differing)
		}
	}
	for i := range rep.Settings {
		if some := runset.Protocols(affected[i]); len(some) < len(runset.Protocols(compared)) {
			rep.Settings[i].Protocols = some
		}
	}
}

// showsOtherModel reports whether the runs have different versions, and differ in a way that no edit by the user explains:
// either a default or a rule has changed, or the same experiment has other events. differing lists the settings that differ.
func (p pair) showsOtherModel(differing []string) bool {
	if minorVersion(p.old) == minorVersion(p.new) || p.old.Digest == p.new.Digest && sameMeasurements(p.old, p.new) {
		return false
	}
	edited := p.otherCode()
	for _, name := range differing {
		given := p.old.Settings().WasGiven(name) || p.new.Settings().WasGiven(name)
		switch {
		case name == "seed":
		case given:
			edited = true
		default:
			return true
		}
	}
	return !edited
}

// settingChanges describes a setting that differs within one pair of the group.
func (g *runGroup) settingChanges(setting string, p pair, files sqlFiles) []SettingChange {
	was, is := p.old.Setting(setting), p.new.Setting(setting)
	switch setting {
	case sqlpack.Setting:
		return files.changes(was, is)
	case "seed":
		old, new := sides(g.pairs)
		was, is = runset.Seeds(old, ","), runset.Seeds(new, ",")
	}
	return []SettingChange{{Setting: setting, Old: was, New: is}}
}

// sqlFiles maps each value of the setting sql-files, the only setting that holds file contents, to its files by
// name. Reports see the value only after input.Printable has escaped it, when it can no longer be unpacked. So
// it is unpacked in advance, and the escaped value is the key.
type sqlFiles map[string]map[string]string

func sqlFilesOf(results []*result.Result) sqlFiles {
	files := sqlFiles{}
	for _, r := range results {
		pack := r.Setting(sqlpack.Setting)
		if key := input.Printable(pack); files[key] == nil {
			files[key] = sqlpack.Unpack(pack)
		}
	}
	return files
}

// changes returns the files that differ between two values of the setting.
func (f sqlFiles) changes(before, after string) (all []SettingChange) {
	old, new := f[input.Printable(before)], f[input.Printable(after)]
	either := map[string]string{}
	maps.Copy(either, old)
	maps.Copy(either, new)
	for _, name := range slices.Sorted(maps.Keys(either)) {
		was, inOld := old[name]
		is, inNew := new[name]
		change := SettingChange{Setting: sqlpack.Setting, File: name, Edit: FileChanged}
		switch {
		case !inOld:
			change.Edit = FileAdded
		case !inNew:
			change.Edit = FileRemoved
		case was == is:
			continue
		}
		all = append(all, change)
	}
	return all
}
