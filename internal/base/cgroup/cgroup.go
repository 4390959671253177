// Package cgroup finds the Linux control groups whose limits apply to this process.
//
// /proc/self/cgroup has the path of the process's group in each hierarchy, and /proc/self/mountinfo says which part of a
// hierarchy is mounted where. Both paths are relative to the process's namespace; see cgroup_namespaces(7).
package cgroup

import (
	"io/fs"
	"path"
	"slices"
	"strings"
)

// Group is a control group.
type Group struct {
	Path string // within its hierarchy
	Dir  string // within the root file system
	V1   bool   // it has the files of version 1 instead of version 2
}

// Of returns the group of this process that may have a controller, such as "memory", followed by its ancestors. It
// leaves out those that are not mounted, because a container sees only its own part of the hierarchy.
func Of(root fs.FS, controller string) (groups []Group) {
	own, v1 := membership(root, controller)
	for _, m := range mounts(root) {
		if m.v1 != v1 || v1 && !slices.Contains(m.options, controller) {
			continue
		}
		if visible := m.ancestry(own); len(visible) > len(groups) {
			groups = visible
		}
	}
	return groups
}

// membership returns the path of this process's group, or "". A controller belongs to version 2 unless a hierarchy of
// version 1 has it.
func membership(root fs.FS, controller string) (own string, v1 bool) {
	text, _ := fs.ReadFile(root, "proc/self/cgroup") // absent without cgroups
	for line := range strings.SplitSeq(string(text), "\n") {
		switch fields := strings.SplitN(line, ":", 3); {
		case len(fields) < 3:
		case fields[1] == "":
			own = fields[2]
		case slices.Contains(strings.Split(fields[1], ","), controller):
			return fields[2], true
		}
	}
	return own, false
}

// mount shows the group top and its descendants in the directory point.
type mount struct {
	top, point string
	v1         bool
	options    []string // In version 1, they include the controllers.
}

// mounts returns the mounts of all hierarchies, except those that a later one at the same point hides.
func mounts(root fs.FS) (all []mount) {
	text, _ := fs.ReadFile(root, "proc/self/mountinfo")
	unescape := strings.NewReplacer(`\040`, " ", `\011`, "\t", `\012`, "\n", `\134`, `\`).Replace
	for line := range strings.Lines(string(text)) {
		// A line is: ID PARENT DEVICE TOP POINT OPTIONS [TAG...] - TYPE SOURCE OPTIONS
		before, after, _ := strings.Cut(line, " - ")
		place, system := strings.Split(before, " "), strings.Fields(after)
		if len(place) < 5 || len(system) == 0 || system[0] != "cgroup" && system[0] != "cgroup2" {
			continue
		}
		m := mount{unescape(place[3]), unescape(place[4]), system[0] == "cgroup", strings.Split(system[len(system)-1], ",")}
		all = append(slices.DeleteFunc(all, func(earlier mount) bool { return earlier.point == m.point }), m)
	}
	return all
}

// ancestry returns a group and its ancestors up to the top of the mount, or nil if the group is outside the mount.
func (m mount) ancestry(group string) (groups []Group) {
	below, inside := strings.CutPrefix(group+"/", strings.TrimSuffix(m.top, "/")+"/")
	if group == "" || !inside || strings.HasPrefix(below, "../") {
		return nil
	}
	for below = path.Clean("/" + below); ; below = path.Dir(below) {
		groups = append(groups, Group{path.Join(m.top, below), path.Join(".", m.point, below), m.v1})
		if below == "/" {
			return groups
		}
	}
}
