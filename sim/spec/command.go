package spec

import (
	"strings"

	"interleave/internal/base/shell"
)

// Command returns the command line that repeats the run: it names what differs
// from the defaults.
func (r *Run) Command() string { return r.baseCommand(true) + r.extendFlags() + r.planFlags() }

// baseCommand is Command without regard to the setting extend. Without ownDefaults, it also names the
// settings that have the protocol's own default.
func (r *Run) baseCommand(ownDefaults bool) string {
	var b strings.Builder
	b.WriteString("simulate run")
	for i := range fieldTable {
		f := &fieldTable[i]
		text := f.get(r)
		usual := f.defaultIn(r)
		if !ownDefaults {
			usual = f.commonDefaultIn(r)
		}
		if one, ok := oneServer[f.Name]; ok && r.runsSQL() {
			if usual = ""; r.onOneServer() {
				usual = one
			}
		}
		if f.Outside || f.carried || f.Name == "extend" || text == usual || text == "" || r.fixes(f.Name) || f.omitDefault && !f.usedIn(r) {
			continue
		}
		if f.shorthand && text == workloadDefault(r.Workload, f.Name) && text == r.paramDefault(f.Name) && f.Default == "" {
			continue
		}
		if f.Kind == KindMap {
			for _, kv := range strings.Split(text, "\n") {
				b.WriteString(" --" + f.Name + " " + shell.Quote(kv))
			}
			continue
		}
		if f.Kind == KindBool {
			b.WriteString(" --" + f.Name + "=" + text)
			continue
		}
		b.WriteString(" --" + f.Name + " " + shell.Quote(text))
	}
	return b.String()
}

// extendFlags returns the flags that a command needs to extend what the run extends, beyond
// those of the settings that differ from their defaults.
func (r *Run) extendFlags() string {
	flags := ""
	for _, name := range []string{extendRequests, extendWarmup} {
		f, _ := fieldNamed(name)
		extended := name == extendWarmup && r.ExtendsWarmup() || name == extendRequests && r.ExtendsRequests()
		switch atDefault := f.get(r) == f.defaultIn(r); {
		case extended && !atDefault:
			return " --extend " + r.Get("extend")
		case !extended && atDefault && r.canExtend(name):
			flags += " --" + name + " " + f.get(r)
		}
	}
	return flags
}

// planFlags returns the flag that keeps a run of the default number of requests from getting
// the default duration of its plan.
func (r *Run) planFlags() string {
	f, _ := fieldNamed("requests")
	if r.hasPlan() && r.FiniteRequests() == 0 && f.get(r) == f.defaultIn(r) {
		return " --requests " + f.get(r)
	}
	return ""
}

// Identity is the command with the texts that it takes from files: two runs with the same one are
// the same run.
func (r *Run) Identity() string {
	// Stored runs are named after their identity. Those of fixed length keep the names that
	// releases without the setting extend gave them.
	// Likewise, a protocol's own defaults must not give a run the name that another had before them.
	id := r.baseCommand(false)
	if extend := r.Get("extend"); extend != extendNone {
		id += " --extend " + extend
	}
	for i := range fieldTable {
		if f := &fieldTable[i]; f.carried {
			if text := f.get(r); text != "" && text != f.defaultIn(r) {
				id += "\n" + text
			}
		}
	}
	return id
}

// Slug names the run among the others of one comparison, for files.
func (r *Run) Slug() string {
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
