package repcrec

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// state describes the sites that are down, unreadable copies, locks, waits, and the read and write
// sets of snapshot transactions.
func (m *manager) state() []string {
	lines := m.availability()
	for _, x := range m.db.variables {
		var locks siteGroups
		for _, r := range x.replicas {
			for _, l := range r.locks {
				locks.add(fmt.Sprintf("%s: %s lock of %s", x, l.mode(), l.holder.name), r.site.number)
			}
		}
		lines = append(lines, locks.lines()...)
	}
	for _, t := range m.txns {
		if sets := m.db.accessSets(t); t.snapshot && !t.finished() && sets != "" {
			lines = append(lines, fmt.Sprintf("%s: snapshot of line %d%s", t.name, t.began.line, sets))
		}
	}
	for _, t := range m.queue {
		lines = append(lines, t.waitText())
	}
	if lines == nil {
		return []string{"all copies are readable; no locks or waits"}
	}
	return lines
}

// availability describes the sites that are down and the copies that are unreadable.
func (m *manager) availability() (lines []string) {
	var down []int
	for _, s := range m.db.sites {
		if s.down {
			down = append(down, s.number)
		}
	}
	if down != nil {
		lines = append(lines, "down: "+numbered("site", down))
	}
	return append(lines, m.db.unreadable(moment{tick: m.now.tick + 1})...)
}

// unreadable lists the copies at recovered sites that have had no committed write since.
func (db *database) unreadable(at moment) []string {
	var bySite [numSites][]string
	for _, x := range db.variables {
		current := x.currentAt(at)
		for _, r := range x.available() {
			if !slices.Contains(current, r) {
				bySite[r.site.number-1] = append(bySite[r.site.number-1], x.String())
			}
		}
	}
	var groups siteGroups
	for i, names := range bySite {
		if names != nil {
			groups.add("unreadable: "+strings.Join(names, " "), i+1)
		}
	}
	return groups.lines()
}

func (db *database) accessSets(t *txn) string {
	var text string
	for _, x := range db.variables {
		if t.reads[x.index] != nil {
			text += ", read " + x.String()
		}
		if t.writes[x.index] != nil {
			text += ", wrote " + x.String()
		}
	}
	return text
}

// changed describes the copies of each variable that has a committed write.
func (db *database) changed() []string {
	var lines []string
	for _, x := range db.variables {
		if len(x.versions) == 1 {
			continue
		}
		var values siteGroups
		for _, r := range x.replicas {
			values.add(strconv.FormatInt(r.latest().value, 10), r.site.number)
		}
		lines = append(lines, x.String()+": "+strings.Join(values.lines(), "; "))
	}
	return lines
}

// siteGroups collects the sites of which the same thing is true.
type siteGroups struct {
	facts []string
	sites [][]int
}

func (g *siteGroups) add(fact string, site int) {
	i := slices.Index(g.facts, fact)
	if i < 0 {
		i, g.facts, g.sites = len(g.facts), append(g.facts, fact), append(g.sites, nil)
	}
	g.sites[i] = append(g.sites[i], site)
}

func (g *siteGroups) lines() []string {
	var lines []string
	for i, fact := range g.facts {
		lines = append(lines, fact+" at "+numbered("site", g.sites[i]))
	}
	return lines
}

// numbered returns "site 2" or "sites 1, 3-10". The numbers must be ascending.
func numbered(noun string, numbers []int) string {
	if len(numbers) > 1 {
		noun += "s"
	}
	var ranges []string
	for i := 0; i < len(numbers); i++ {
		first := i
		for i+1 < len(numbers) && numbers[i+1] == numbers[i]+1 {
			i++
		}
		text := strconv.Itoa(numbers[first])
		if i > first {
			text += "-" + strconv.Itoa(numbers[i])
		}
		ranges = append(ranges, text)
	}
	return noun + " " + strings.Join(ranges, ", ")
}
