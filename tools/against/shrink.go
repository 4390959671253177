package main

import (
	"regexp"
	"slices"
	"strings"
)

// optionalClauses match the parts of a statement that shrink tries to remove.
var optionalClauses = []*regexp.Regexp{
	regexp.MustCompile(`,\s+foreign key \(\w+\) references \w+ \(\w+\)[a-z ]*`),
	regexp.MustCompile(` on delete cascade`),
	regexp.MustCompile(` unique\b`),
	regexp.MustCompile(` isolation level .*`),
	regexp.MustCompile(` on conflict .*`),
	regexp.MustCompile(` (nowait|skip locked)`),
	regexp.MustCompile(` (for (update|no key|share|key)|lock in share).*`),
	regexp.MustCompile(` order by id( limit 1)?`),
	regexp.MustCompile(` and \w+ [<>=]+ \d+`),
}

// shrink returns a schedule that still differs, but does not once any single table, session, statement or
// optional clause is removed.
func shrink(s schedule, differs func(schedule) bool) schedule {
	for progress := true; progress; {
		progress = false
		for _, reductions := range []func(schedule) []schedule{withoutTable, withoutSession, withoutStep, withoutSetup, withoutClause} {
			candidates := reductions(s)
			for i := 0; i < len(candidates); {
				if c := candidates[i]; c.complete() && differs(c) {
					s, candidates, progress = c, reductions(c), true
				} else {
					i++
				}
			}
		}
	}
	return s
}

// withoutTable removes a table with every statement that names it.
func withoutTable(s schedule) (all []schedule) {
	for _, name := range slices.Backward(tableNames(s.setup)) {
		names := func(text string) bool { return slices.Contains(strings.Fields(text), name) }
		all = append(all, schedule{
			slices.DeleteFunc(slices.Clone(s.setup), names),
			slices.DeleteFunc(slices.Clone(s.steps), func(x step) bool { return names(x.text) }),
		})
	}
	return all
}

func withoutSession(s schedule) (all []schedule) {
	for _, name := range s.sessions() {
		steps := slices.DeleteFunc(slices.Clone(s.steps), func(x step) bool { return x.session == name })
		all = append(all, schedule{s.setup, steps})
	}
	return all
}

func withoutStep(s schedule) (all []schedule) {
	for i := range s.steps {
		all = append(all, schedule{s.setup, slices.Concat(s.steps[:i], s.steps[i+1:])})
	}
	return all
}

// withoutSetup goes backwards, because later statements depend on earlier ones.
func withoutSetup(s schedule) (all []schedule) {
	for i := range slices.Backward(s.setup) {
		all = append(all, schedule{slices.Concat(s.setup[:i], s.setup[i+1:]), s.steps})
	}
	return all
}

func withoutClause(s schedule) (all []schedule) {
	for _, clause := range optionalClauses {
		for i, text := range s.setup {
			if clause.MatchString(text) {
				setup := slices.Clone(s.setup)
				setup[i] = clause.ReplaceAllString(text, "")
				all = append(all, schedule{setup, s.steps})
			}
		}
		for i, x := range s.steps {
			if clause.MatchString(x.text) && verb(x.text) != "set" {
				steps := slices.Clone(s.steps)
				steps[i].text = clause.ReplaceAllString(x.text, "")
				all = append(all, schedule{s.setup, steps})
			}
		}
	}
	return all
}
