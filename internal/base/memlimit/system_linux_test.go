package memlimit

import (
	"testing"
	"testing/fstest"
)

func TestSystemLimits(t *testing.T) {
	const v1, v2 = "sys/fs/cgroup/memory/", "sys/fs/cgroup/"
	machine := Limit{"system memory", 1024, 1010 * 1024}
	for name, c := range map[string]struct {
		groups string
		files  map[string]string
		want   Limit
	}{
		"no cgroup":    {"", nil, machine},
		"no meminfo":   {"", map[string]string{"proc/meminfo": ""}, unlimited},
		"v1 unlimited": {"4:memory:/pod", map[string]string{v1 + "memory.limit_in_bytes": "9223372036854771712\n"}, machine},
		"v1 container with swap": {"5:cpu:/x\n4:memory:/pod\n", map[string]string{
			v1 + "memory.limit_in_bytes": "9000\n", v1 + "memory.memsw.limit_in_bytes": "9500\n",
			v1 + "memory.stat": "total_rss_huge 1\ntotal_rss 2000\ntotal_swap 100\n",
		}, Limit{"cgroup limit", 1024, 7400}},
		"v2 parent without swap": {"0::/a/b\n", map[string]string{
			v2 + "a/b/memory.max": "max\n", v2 + "a/memory.max": "9000\n", v2 + "a/memory.swap.max": "0\n",
			v2 + "a/memory.stat": "anon 2000\nfile 7000\n",
		}, Limit{"cgroup limit", 1024, 7000}},
	} {
		root := fstest.MapFS{
			"proc/meminfo":        {Data: []byte("MemTotal:  4000 kB\nMemAvailable:  1000 kB\nSwapFree:  10 kB\n")},
			"proc/self/status":    {Data: []byte("RssAnon:\t  1 kB\n")},
			"proc/self/cgroup":    {Data: []byte(c.groups)},
			"proc/self/mountinfo": {Data: []byte("2 1 0:2 /pod /" + v1 + " rw - cgroup cgroup rw,memory\n3 1 0:3 / /" + v2 + " rw - cgroup2 cgroup2 rw\n")},
		}
		for file, text := range c.files {
			root[file] = &fstest.MapFile{Data: []byte(text)}
		}
		if got := systemAt(root); got != c.want {
			t.Errorf("%s: got %#v, want %#v", name, got, c.want)
		}
	}
}
