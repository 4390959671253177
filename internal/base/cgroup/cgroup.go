// Package cgroup finds the Linux control groups whose limits apply to this process.
package cgroup

import (
	"io/fs"
	"path"
	"slices"
	"strings"
)

// Group is a control group.
type Group struct {
	Dir string // within the root file system
	V1  bool   // it has the files of version 1 instead of version 2
}

// Of returns the groups of this process that may have a controller, such as "memory", each followed by its ancestors.
// Some of their directories may not exist, because a container sees only its own part of the hierarchy.
func Of(root fs.FS, controller string) (groups []Group) {
	text, _ := fs.ReadFile(root, "proc/self/cgroup") // absent without cgroups
	for line := range strings.Lines(string(text)) {
		_, rest, _ := strings.Cut(strings.TrimSpace(line), ":")
		controllers, group, _ := strings.Cut(rest, ":")
		mount := "sys/fs/cgroup"
		v1 := slices.Contains(strings.Split(controllers, ","), controller)
		if v1 {
			mount = path.Join(mount, controller)
		} else if controllers != "" {
			continue
		}
		for dir := path.Join(mount, group); strings.HasPrefix(dir, mount); dir = path.Dir(dir) {
			groups = append(groups, Group{dir, v1})
		}
	}
	return groups
}
