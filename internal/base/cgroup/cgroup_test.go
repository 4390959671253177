package cgroup

import (
	"fmt"
	"testing"
	"testing/fstest"
)

func TestGroupsFollowTheMounts(t *testing.T) {
	v1 := func(place, controllers string) string {
		return "37 36 0:33 " + place + " rw shared:9 master:1 - cgroup none rw," + controllers + "\n"
	}
	v2 := func(place string) string { return "46 36 0:42 " + place + " rw - cgroup2 cgroup2 rw\n" }
	for name, c := range map[string]struct{ groups, mounts, want string }{
		"no groups":           {"", v2("/ /c"), "[]"},
		"not mounted":         {"0::/a", "1 0 0:1 / /c rw - tmpfs cgroup rw\n - \n", "[]"},
		"version 2":           {"0::/a:b\n", v2("/ /c"), "[{/a:b c/a:b false} {/ c false}]"},
		"both versions":       {"0::/b\n2:cpuset:/s\n1:cpu:/\n", v2("/ /u") + v1("/ /s", "cpuset") + v1("/ /c", "cpu"), "[{/ c true}]"},
		"left to version 2":   {"1:memory:/a\n0::/\n", v1("/ /m", "memory") + v2("/ /u"), "[{/ u false}]"},
		"two controllers":     {"1:cpuacct,cpu:/", v1("/ /cpuacct,cpu", "cpuacct,cpu"), "[{/ cpuacct,cpu true}]"},
		"below the root":      {"1:cpu:/pod/a", v1("/pod /c", "cpu"), "[{/pod/a c/a true} {/pod c true}]"},
		"another group":       {"1:cpu:/pod2", v1("/pod /c", "cpu"), "[]"},
		"the widest mount":    {"0::/a", v2("/a /x") + v2("/ /c") + v2("/a /y"), "[{/a c/a false} {/ c false}]"},
		"a hidden mount":      {"0::/a", v2("/ /c") + v2("/a /c"), "[{/a c false}]"},
		"escapes":             {`0::/a\x2d`, v2(`/a\134x2d /my\040c`), `[{/a\x2d my c false}]`},
		"outside a namespace": {"0::/../a", v2("/ /c"), "[]"},
	} {
		root := fstest.MapFS{"proc/self/cgroup": {Data: []byte(c.groups)}, "proc/self/mountinfo": {Data: []byte(c.mounts)}}
		if got := fmt.Sprint(Of(root, "cpu")); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
