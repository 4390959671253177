package machine

import (
	"fmt"
	"runtime"
	"testing"
	"testing/fstest"
	"time"
)

func TestPools(t *testing.T) {
	on := func(kernel string, cpus ...int) Allotment { return Allotment{Kernel: kernel, CPUs: cpus} }
	under := func(group uint64, quota float64, a Allotment) Allotment {
		a.Quota = Quota{group, quota}
		return a
	}
	wide := on("a", 0, 1, 2, 3, 4, 5, 6, 7)
	for name, c := range map[string]struct {
		processes allotments // the clients first
		want      string
	}{
		"one machine":       {allotments{wide, wide, wide}, "[{8 true [0 1]}]"},
		"several machines":  {allotments{on("a", 0), on("c", 0, 1), on("b", 0), on("c", 0, 1)}, "[{1 true []} {2 false [0 2]} {1 false [1]}]"},
		"a CPU of its own":  {allotments{on("a", 0), on("a", 1), on("a", 0)}, "[{1 true [1]} {1 false [0]}]"},
		"a chain of masks":  {allotments{on("a", 0), on("a", 2), on("a", 1, 2), on("a", 0, 1)}, "[{3 true [0 1 2]}]"},
		"one container":     {allotments{under(1, 2, wide), under(1, 2, wide)}, "[{2 true [0]}]"},
		"two containers":    {allotments{under(1, 1.5, wide), under(2, 1.5, wide)}, "[{3 true [0]}]"},
		"oversubscribed":    {allotments{under(1, 6, wide), under(2, 6, wide)}, "[{8 true [0]}]"},
		"a quota and a pin": {allotments{on("a", 0), under(1, 2, wide)}, "[{3 true [0]}]"},
		"a small quota":     {allotments{under(1, 0.2, wide)}, "[{0.2 true []}]"},
		"a tight quota":     {allotments{under(1, 1, on("a", 0)), under(1, 1, on("a", 1))}, "[{1 true [0]}]"},
		"an ample quota":    {allotments{under(1, 2, on("a", 0)), under(1, 2, on("a", 1))}, "[{1 true []} {1 false [0]}]"},
	} {
		if got := fmt.Sprint(Pools(c.processes[0], c.processes[1:])); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func file(text string) *fstest.MapFile { return &fstest.MapFile{Data: []byte(text + "\n")} }

func TestMeterReadsOnlyItsCPUs(t *testing.T) {
	for want, cpus := range map[float64][]int{1: {1}, 0.25: {10}, 0.5: {0, 1}} {
		root := fstest.MapFS{"proc/stat": file("cpu  15 0 0 15\ncpu0 5 0 0 5\ncpu1 5 0 0 5\ncpu10 5 0 0 5")}
		m := startMeter(root, cpus, time.Now())
		root["proc/stat"] = file("cpu  100 0 40 190\ncpu0 5 0 0 105\ncpu1 65 0 40 5\ncpu10 30 0 0 80")
		if got := m.Utilization(); got != want {
			t.Errorf("CPUs %v: got %v, want %v", cpus, got, want)
		}
	}
}

// In both versions, the job may use two CPUs, and uses 1.5 s of CPU time in a second.
func TestMeterReadsTheTightestQuota(t *testing.T) {
	const v1, v2 = "sys/fs/cgroup/cpu/job/", "sys/fs/cgroup/job/"
	for _, groups := range []string{"0::/job/step/task", "3:cpuset:/\n2:cpu,cpuacct:/job/step"} {
		root := fstest.MapFS{
			"proc/self/cgroup":            file(groups),
			"proc/self/mountinfo":         file("2 1 0:2 / /sys/fs/cgroup rw - cgroup2 none rw\n3 1 0:3 / /sys/fs/cgroup/cpu rw - cgroup none rw,cpu,cpuacct"),
			v2 + "cpu.max":                file("100000 50000"),
			v2 + "step/cpu.max":           file("300000 100000"),
			v2 + "step/task/cpu.max":      file("max 100000"),
			v1 + "cpu.cfs_quota_us":       file("200000"),
			v1 + "cpu.cfs_period_us":      file("100000"),
			v1 + "step/cpu.cfs_quota_us":  file("-1"),
			v1 + "step/cpu.cfs_period_us": file("100000"),
		}
		began := time.Now()
		m := startMeter(root, []int{0}, began)
		root[v2+"cpu.stat"] = file("usage_usec 1500000\nuser_usec 7")
		root[v1+"cpuacct.usage"] = file("1500000000")
		if got := m.utilizationAt(began.Add(time.Second)); m.quota != 2 || got != 0.75 {
			t.Errorf("%q: %v of %v CPUs, want 0.75 of 2", groups, got, m.quota)
		}
	}
}

// The job may use a quarter of a CPU. In a second it uses 200 ms, and is throttled in six of the ten periods.
func TestMeterWithSeparateAccounting(t *testing.T) {
	for accounting, want := range map[string]float64{
		"2:cpuacct:/pod/job/step": 0.8, "2:cpuacct:/renamed": 0.8, "2:cpuacct:/": 0.6, "0::/pod/job": 0.6,
	} {
		root := fstest.MapFS{
			"proc/self/cgroup": file("1:cpu:/pod/job/step\n" + accounting),
			"proc/self/mountinfo": file("2 1 0:2 /pod /cpu rw - cgroup none rw,cpu\n3 1 0:3 / /acct rw - cgroup none rw,cpuacct\n" +
				"4 1 0:4 / /unified rw - cgroup2 none rw"),
			"cpu/job/cpu.cfs_quota_us":  file("25000"),
			"cpu/job/cpu.cfs_period_us": file("100000"),
			"cpu/job/cgroup.procs":      file("7"),
			"acct/renamed/cgroup.procs": file("7"),
			"acct/cgroup.procs":         file("1\n7"),
		}
		began := time.Now()
		m := startMeter(root, []int{0}, began)
		root["cpu/job/cpu.stat"] = file("nr_periods 10\nnr_throttled 6\nthrottled_time 9")
		root["acct/pod/job/cpuacct.usage"] = file("200000000")
		root["acct/renamed/cpuacct.usage"] = file("200000000")
		root["acct/cpuacct.usage"] = file("3000000000")
		if got := m.utilizationAt(began.Add(time.Second)); m.quota != 0.25 || got != want {
			t.Errorf("%s: %v of %v CPUs, want %v of 0.25", accounting, got, m.quota, want)
		}
	}
}

func TestOwnProcess(t *testing.T) {
	if a := OwnAllotment(); a.Kernel == "" || len(a.CPUs) != runtime.NumCPU() {
		t.Errorf("got %+v, want %d CPUs", a, runtime.NumCPU())
	}
}
