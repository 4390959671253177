package machine

import (
	"math"
	"os"
	"runtime"
	"slices"
)

// Allotment describes the CPUs that a process may use.
type Allotment struct {
	Host string // its name, which outlasts a reboot
	// Kernel is equal for processes on one machine, even if they are in different containers. It is the boot ID on
	// Linux, and the host name elsewhere.
	Kernel string
	CPUs   []int // the affinity mask, in ascending order
	Quota  Quota // zero if there is none
}

// OwnAllotment returns the allotment of this process.
func OwnAllotment() Allotment {
	host, _ := os.Hostname() // Machines without a name or a boot ID count as one.
	a := Allotment{Host: host, Kernel: host, CPUs: UsableCPUs()}
	if id, err := os.ReadFile("/proc/sys/kernel/random/boot_id"); err == nil {
		a.Kernel = string(id)
	}
	if cpus, group := tightestQuota(os.DirFS("/")); cpus > 0 {
		a.Quota = Quota{inode("/" + group.Dir), cpus}
	}
	return a
}

// Count returns the number of CPUs that the process could keep busy if it were alone.
func (a Allotment) Count() float64 { return allotments{a}.capacity() }

// UsableCPUs returns the numbers of the CPUs on which this process may run, in ascending order.
func UsableCPUs() []int {
	cpus := affinity()
	if cpus == nil {
		for cpu := range runtime.NumCPU() {
			cpus = append(cpus, cpu)
		}
	}
	return cpus
}

// Pool is a number of CPUs, with the processes that compete for them.
type Pool struct {
	CPUs    float64 // a fraction only under a quota
	Clients bool    // the commanding process is among them
	Nodes   []int   // from 0, in ascending order
}

// WholeCPUs returns the nearest number of CPUs that a simulated machine can have.
func (p Pool) WholeCPUs() int { return max(1, int(math.Round(p.CPUs))) }

// Pools puts each process in exactly one pool. Processes that compete, directly or through others, share a pool. The
// clients' pool is first, and the others are in the order of their first nodes.
func Pools(clients Allotment, nodes []Allotment) (pools []Pool) {
	all := allotments(append([]Allotment{clients}, nodes...))
	placed := make([]bool, len(all))
	for first := range all {
		if placed[first] {
			continue
		}
		pool := Pool{Clients: first == 0}
		var members allotments
		place := func(process int) {
			placed[process] = true
			members = append(members, all[process])
			if process > 0 {
				pool.Nodes = append(pool.Nodes, process-1)
			}
		}
		place(first)
		for i := 0; i < len(members); i++ {
			for other := range all {
				if !placed[other] && all.compete(members[i], all[other]) {
					place(other)
				}
			}
		}
		slices.Sort(pool.Nodes)
		pool.CPUs = members.capacity()
		pools = append(pools, pool)
	}
	return pools
}

// allotments are those of several processes.
type allotments []Allotment

// compete reports whether two of the processes have a CPU in common, or a quota that is too small for its processes.
func (all allotments) compete(a, b Allotment) bool {
	if a.Kernel != b.Kernel {
		return false
	}
	overlap := slices.ContainsFunc(a.CPUs, func(cpu int) bool { return slices.Contains(b.CPUs, cpu) })
	return overlap || a.Quota == b.Quota && a.Quota.limits(all.withQuotaOf(a).distinctCPUs())
}

func (all allotments) withQuotaOf(a Allotment) allotments {
	return slices.DeleteFunc(slices.Clone(all), func(b Allotment) bool { return b.Kernel != a.Kernel || b.Quota != a.Quota })
}

// distinctCPUs returns the size of the union of the masks, which are of one kernel.
func (all allotments) distinctCPUs() int {
	var cpus []int
	for _, a := range all {
		cpus = append(cpus, a.CPUs...)
	}
	slices.Sort(cpus)
	return len(slices.Compact(cpus))
}

// capacity returns the number of CPUs that processes on one kernel can keep busy.
func (all allotments) capacity() float64 {
	var total float64
	counted := map[Quota]bool{}
	for _, a := range all {
		if counted[a.Quota] {
			continue
		}
		counted[a.Quota] = true
		if cpus := all.withQuotaOf(a).distinctCPUs(); a.Quota.limits(cpus) {
			total += a.Quota.CPUs
		} else {
			total += float64(cpus)
		}
	}
	const steps = 1000 // The smallest quota is 1 ms in a second. Rounding keeps a sum such as 0.7 + 0.2 + 0.1 whole.
	return min(math.Round(total*steps)/steps, float64(all.distinctCPUs()))
}
