package repcrec

import (
	"slices"
	"strconv"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto/schedule"
)

const (
	numSites     = 10
	numVariables = 20
)

// A moment orders begins, accesses, commits and failures, also within one line of a test.
type moment struct {
	tick int // 0 is the initial state
	line int
}

// A version is a committed value of a variable.
type version struct {
	number    int // position in the variable's version order; 0 is the initial value
	value     int64
	writer    *txn // nil for the initial value
	committed moment
	readers   []*txn
}

// A replica is the copy of a variable at one site.
type replica struct {
	site     *site
	versions []*version // those committed here, oldest first
	locks    []lock
}

func (r *replica) latest() *version { return r.versions[len(r.versions)-1] }

// asOf returns the last version that was committed here before at.
func (r *replica) asOf(at moment) *version {
	for _, v := range slices.Backward(r.versions) {
		if v.committed.tick < at.tick {
			return v
		}
	}
	panic("repcrec: no initial version")
}

type site struct {
	number   int
	down     bool
	failures []moment
}

// failureAfter returns the first failure after at.
func (s *site) failureAfter(at moment) (failure moment, ok bool) {
	i, _ := slices.BinarySearchFunc(s.failures, at.tick+1, func(m moment, tick int) int { return m.tick - tick })
	if i == len(s.failures) {
		return moment{}, false
	}
	return s.failures[i], true
}

type variable struct {
	index    int
	replicas []*replica // by site
	versions []*version // committed at any site
}

func variableName(index int) string { return "x" + strconv.Itoa(index) }

func (x *variable) String() string { return variableName(x.index) }

func (x *variable) replicated() bool { return len(x.replicas) > 1 }

// available returns the copies at sites that are up.
func (x *variable) available() []*replica {
	return slices.DeleteFunc(slices.Clone(x.replicas), func(r *replica) bool { return r.site.down })
}

// currentAt returns the copies that are known to have had the latest version at a moment. A copy of a
// replicated variable may have missed writes if its site has failed since its last commit.
func (x *variable) currentAt(at moment) []*replica {
	return slices.DeleteFunc(slices.Clone(x.replicas), func(r *replica) bool {
		failure, failed := r.site.failureAfter(r.asOf(at).committed)
		return x.replicated() && failed && failure.tick < at.tick
	})
}

// firstUp returns the copy at the lowest-numbered site that is up, or nil.
func firstUp(replicas []*replica) *replica {
	for _, r := range replicas {
		if !r.site.down {
			return r
		}
	}
	return nil
}

func siteNumbers(replicas []*replica) []int {
	var numbers []int
	for _, r := range replicas {
		numbers = append(numbers, r.site.number)
	}
	return numbers
}

type database struct {
	sites     []*site
	variables []*variable
}

func newDatabase() *database {
	db := &database{}
	for n := 1; n <= numSites; n++ {
		db.sites = append(db.sites, &site{number: n})
	}
	for i := 1; i <= numVariables; i++ {
		initial := &version{value: int64(10 * i)}
		x := &variable{index: i, versions: []*version{initial}}
		for _, s := range db.sites {
			if i%2 == 0 || s.number == 1+i%numSites {
				x.replicas = append(x.replicas, &replica{site: s, versions: []*version{initial}})
			}
		}
		db.variables = append(db.variables, x)
	}
	return db
}

func (db *database) variable(index int) *variable { return db.variables[index-1] }

// release removes the locks that match.
func (db *database) release(match func(*replica, lock) bool) {
	for _, x := range db.variables {
		for _, r := range x.replicas {
			r.locks = slices.DeleteFunc(r.locks, func(l lock) bool { return match(r, l) })
		}
	}
}

// dump returns the committed values of one site or one variable; 0 selects all.
func (db *database) dump(siteNumber, index int) []trace.Site {
	var out []trace.Site
	for _, s := range db.sites {
		row := trace.Site{Number: s.number, Up: !s.down}
		for _, x := range db.variables {
			i := slices.IndexFunc(x.replicas, func(r *replica) bool { return r.site == s })
			if i >= 0 && (index == 0 || index == x.index) {
				row.Values = append(row.Values, x.holding(x.replicas[i].latest().value))
			}
		}
		if row.Values != nil && (siteNumber == 0 || siteNumber == s.number) {
			out = append(out, row)
		}
	}
	return out
}

func (x *variable) item() schedule.Item { return schedule.Item(x.String()) }

// holding returns a value of x in the form of a trace.
func (x *variable) holding(value int64) schedule.ItemValue {
	return schedule.ItemValue{Item: x.item(), State: trace.Known, Value: value}
}
