package spec

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/protofile"
	"interleave/internal/base/shell"
)

// Command returns the command line that repeats the run. It has the settings that differ from
// their defaults, and those that hold only because they were given.
func (r *Run) Command() string { return r.CommandStating("simulate run") }

// CommandStating is Command for another program, such as simulate verify. If that has other defaults for some settings,
// it states those even if they have the defaults of a run.
func (r *Run) CommandStating(program string, settings ...string) string {
	return commandLineOf(r, settings...).text(program, names.Shown)
}

// commandLineOf returns the flags that repeat r, followed by those of the further settings that they lack.
func commandLineOf(r *Run, further ...string) *commandLine {
	c := &commandLine{run: r, defaultOf: (*Field).defaultIn}
	c.writeSettings()
	c.writeLength()
	for _, name := range further {
		if !slices.ContainsFunc(c.flags, func(f commandFlag) bool { return f.name == name }) {
			c.writeFlag(name, r.Get(name))
		}
	}
	return c
}

// CommandFor returns a command whose sweep includes the runs on several seeds, such as 1..5. The runs
// come from s or Vary, and differ only in their protocols and in other settings that s sweeps.
func (s *Spec) CommandFor(runs []Run, seeds string) string {
	var protocols []string
	for i := range runs {
		if !slices.Contains(protocols, runs[i].Protocol) {
			protocols = append(protocols, runs[i].Protocol)
		}
	}
	compared := assignments{"protocol": {values: protocols}}
	defaultIn := func(f *Field, r *Run) string { return cmp.Or(compared.rivalsDefault(f.Name, r), f.defaultIn(r)) }
	var merged commandLine
	conditional := s.conditionalSettings()
	for i := range runs {
		c := commandLine{run: &runs[i], defaultOf: func(f *Field, r *Run) string {
			varies := len(s.given[f.Name].values) > 1 || slices.Contains(conditional, f.Name) ||
				slices.Contains(machinery, f.Name) && anyRun(runs, func(o *Run) bool { return f.usedIn(o) && f.get(o) != defaultIn(f, o) })
			if varies && anyRun(runs, func(o *Run) bool { return f.get(o) != f.get(r) }) {
				return "" // the default is one value of a list
			}
			return defaultIn(f, r)
		}}
		c.writeSettings()
		c.writeLength()
		for _, flag := range c.flags {
			if !slices.Contains(merged.flags, flag) && !slices.Contains([]string{"protocol", "seed", runLengthName}, flag.name) {
				merged.flags = append(merged.flags, flag)
			}
		}
	}
	merged.flags = slices.Insert(merged.flags, 0, commandFlag{name: "protocol", value: strings.Join(protocols, ",")})
	if runs[0].Length().ExtendsRequests() && !runs[0].Length().PoolsSeeds() {
		merged.writeFlag(runLengthName, lengthSingle)
	}
	merged.writeFlag("seed", seeds)
	return merged.text("simulate run", names.Shown)
}

// commandLine builds the command of a run.
type commandLine struct {
	run       *Run
	defaultOf func(*Field, *Run) string // returns a setting's default, for which no flag is written
	flags     []commandFlag
}

type commandFlag struct {
	name, value string
	boolean     bool
}

func (c *commandLine) writeFlag(name, value string) {
	c.flags = append(c.flags, commandFlag{name: name, value: value})
}

// text formats the command. nameOf chooses between the two names of a renamed setting.
func (c *commandLine) text(program string, nameOf func(string) string) string {
	var b strings.Builder
	b.WriteString(program)
	for _, f := range c.flags {
		if f.name == "protocol" {
			f.value = protofile.StoredPaths(f.value)
		}
		if f.boolean {
			b.WriteString(" --" + nameOf(f.name) + "=" + f.value)
		} else {
			b.WriteString(" --" + nameOf(f.name) + " " + shell.Quote(f.value))
		}
	}
	return b.String()
}

// writeSettings writes a flag for each changed setting, except extend.
func (c *commandLine) writeSettings() {
	for i := range fieldTable {
		c.writeSetting(&fieldTable[i])
	}
}

func (c *commandLine) writeSetting(f *Field) {
	switch value := f.get(c.run); {
	case !c.needsFlag(f, value):
	case f.Kind == KindMap:
		for pair := range strings.SplitSeq(value, "\n") {
			c.writeFlag(f.Name, pair)
		}
	default:
		c.flags = append(c.flags, commandFlag{f.Name, value, f.Kind == KindBool})
	}
}

func (c *commandLine) needsFlag(f *Field, value string) bool {
	r := c.run
	byDefault := c.defaultOf(f, r)
	if one, ok := oneServer[f.Name]; ok && isSQL(r.Workload) {
		if byDefault = ""; onOneServer(r) {
			byDefault = one
		}
	}
	if f.isPinned(r) {
		return true
	}
	if f.Outside || f.embedded || f.Name == "extend" || value == byDefault || value == "" || isFixed(r, f.Name) || f.row.OmitDefault && !f.usedIn(r) {
		return false
	}
	return !(f.shorthand && f.Default == "" && value == r.Traffic().declaredDefault(f.Name) && value == r.Traffic().defaultOf(f.Name))
}

// writeLength writes any further flags that the command needs to reproduce the length of the run. They are
// needed because giving a flag changes other defaults: warmup and requests are extended automatically unless
// they are given, and a fault plan implies a duration unless requests is given.
func (c *commandLine) writeLength() {
	r := c.run
	requests, _ := fieldNamed("requests")
	warmup, _ := fieldNamed("warmup")
	atDefault := func(f *Field) bool { return f.get(r) == f.defaultIn(r) && !f.isPinned(r) }
	if r.Length().ExtendsRequests() && !atDefault(requests) || r.Length().ExtendsWarmup() && !atDefault(warmup) {
		c.writeFlag("extend", r.Get("extend"))
		return
	}
	keepsRequests := r.Length().canExtend(extendRequests) && !r.Length().ExtendsRequests() || isPlan(r.Fault) && r.Length().FiniteRequests() == 0
	if keepsRequests && atDefault(requests) {
		c.writeFlag("requests", requests.get(r))
	}
	keepsWarmup := r.Length().canExtend(extendWarmup) && !r.Length().ExtendsWarmup() || r.Faults().warmupBefore([]string{r.Fault}, r.Warmup) < r.Warmup
	if keepsWarmup && atDefault(warmup) {
		c.writeFlag("warmup", warmup.get(r))
	}
}

// Identity returns the command of the run, followed by the contents of its embedded files. Two runs
// with the same identity are the same run.
func (r *Run) Identity() string {
	// The name of a stored run is derived from its identity, which must therefore be stable across releases. A
	// run of fixed length has the same identity as in releases without the setting extend. Protocol-specific
	// and changed defaults are written as explicit flags, so that a run cannot be confused with one that was stored before
	// those defaults were introduced.
	c := commandLine{run: withBaselineParams(r), defaultOf: func(f *Field, r *Run) string { return cmp.Or(f.baselineDefault(), f.commonDefaultIn(r)) }}
	for i := range fieldTable {
		f := &fieldTable[i]
		c.writeSetting(f)
		// Two retired settings keep their places.
		if f.Name == phasesName && r.Traffic().movesHotSet() {
			c.writeFlag(hotSetName, "shared")
		} else if f.Name == runLengthName && r.Length().hasStoppingRule() {
			c.writeFlag(stoppingRuleName, "v2")
		}
	}
	id := c.text("simulate run", names.Resolve)
	if extend := r.Get("extend"); extend != extendNone {
		id += " --extend " + extend
	}
	for i := range fieldTable {
		if f := &fieldTable[i]; f.embedded {
			if text := f.get(r); text != "" && text != f.defaultIn(r) {
				id += "\n" + text
			}
		}
	}
	return id
}

// Slug returns a short label for the run, for use in file names.
func Slug(r *Run) string {
	parts := []string{r.Protocol}
	if r.Workload != "ycsb" {
		parts = append(parts, r.Workload)
	}
	for _, name := range []string{"distribution", "theta"} {
		if v := r.WorkloadParam[name]; v != "" {
			parts = append(parts, v)
		}
	}
	return strings.Join(parts, "-")
}
