package reports

import (
	"maps"
	"slices"

	"interleave/internal/base/input"
	"interleave/internal/base/parts"
	"interleave/internal/sql/sqlpack"
)

// runNames says which settings identify the runs of a report. A setting that differs between the two
// sides has two values, and is in no name.
type runNames struct {
	apart    []string       // the settings that distinguish the runs of one side
	changed  []string       // the other settings that differ between the sides
	protocol *settingChange // nil unless the protocol differs between the sides
}

// settingChange is a setting in which runs differ from their counterparts.
type settingChange struct {
	setting  string
	old, new string // "" if that side lacks the setting
	// For the setting that holds the SQL files, there is a change for each file, without values.
	file string
	edit fileEdit
	// protocols lists the affected protocols if the setting has defaults by protocol, and others are
	// unaffected.
	protocols []string
}

// fileEdit is how an SQL file differs between the sides.
type fileEdit int

// The edits.
const (
	notAFile fileEdit = iota
	fileAdded
	fileRemoved
	fileChanged
)

func (s settingChange) equal(o settingChange) bool {
	return s.setting == o.setting && s.old == o.old && s.new == o.new && s.file == o.file && s.edit == o.edit
}

// diffSettings records the settings in which the runs of each pair differ, and how runs are named.
func (c *changeReport) diffSettings(settings, apart []string, groups []runGroup, files sqlFiles) {
	c.naming.apart = apart
	var compared []*Result
	affected := map[int][]*Result{} // by index in c.Settings
	for _, g := range groups {
		for _, p := range g.pairs {
			compared = append(compared, p.new)
			for _, n := range settings {
				if p.old.Setting(n) == p.new.Setting(n) {
					continue
				}
				if !slices.Contains(apart, n) {
					c.naming.changed = append(c.naming.changed, n)
				}
				for _, change := range g.changesOf(n, p, files) {
					at := slices.IndexFunc(c.settings, change.equal)
					if at < 0 {
						at, c.settings = len(c.settings), append(c.settings, change)
					}
					if n == "protocol" {
						c.naming.protocol = &change
					} else if n == "logic" || slices.Contains(parts.Conditional, n) {
						affected[at] = append(affected[at], p.new)
					}
				}
			}
		}
	}
	for i := range c.settings {
		if some := protocolsOf(affected[i]); len(some) < len(protocolsOf(compared)) {
			c.settings[i].protocols = some
		}
	}
}

// changesOf describes a setting that differs within one pair of the group.
func (g *runGroup) changesOf(setting string, p pair, files sqlFiles) []settingChange {
	was, is := p.old.Setting(setting), p.new.Setting(setting)
	switch setting {
	case sqlpack.Setting:
		return files.changes(was, is)
	case "seed":
		old, new := sides(g.pairs)
		was, is = seedsOf(old, ","), seedsOf(new, ",")
	}
	return []settingChange{{setting: setting, old: was, new: is}}
}

// sqlFiles maps a value of the setting sql-files, the only one that holds file contents, to its
// files by name. Keys are escaped by input.Printable, after which a value cannot be unpacked.
type sqlFiles map[string]map[string]string

func sqlFilesOf(results []*Result) sqlFiles {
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
func (f sqlFiles) changes(before, after string) (all []settingChange) {
	old, new := f[input.Printable(before)], f[input.Printable(after)]
	either := map[string]string{}
	maps.Copy(either, old)
	maps.Copy(either, new)
	for _, name := range slices.Sorted(maps.Keys(either)) {
		was, inOld := old[name]
		is, inNew := new[name]
		change := settingChange{setting: sqlpack.Setting, file: name, edit: fileChanged}
		switch {
		case !inOld:
			change.edit = fileAdded
		case !inNew:
			change.edit = fileRemoved
		case was == is:
			continue
		}
		all = append(all, change)
	}
	return all
}
