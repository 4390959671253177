package main

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/course/sessions"
	"interleave/txnproto"
	here "interleave/workloads/sql"
)

// target is a running system and the simulator configured to match it.
type target struct {
	system
	source  string
	params  txnproto.Params
	command string // that selects this configuration
	version string
}

// connect checks that the system answers, and prints its version and settings.
func connect(ctx context.Context, o *options) (*target, error) {
	s, ok := systems[o.system]
	if !ok {
		return nil, fmt.Errorf("system %q: want postgres, mariadb, mysql or sqlite", o.system)
	}
	t := &target{system: *s, source: o.source, command: "scripts/against " + o.system}
	if !o.surveys() {
		t.given = merged(t.given, s.shortTimeouts)
	}
	t.given = merged(t.given, o.params)
	for _, name := range slices.Sorted(maps.Keys(o.params)) {
		t.command += fmt.Sprintf(" -param '%s=%s'", name, o.params[name])
	}
	if t.given["enable_indexscan"] == "off" { // which leaves only sequential scans
		t.planner = []string{"set enable_bitmapscan = off", "set jit = off"}
	}
	if o.defaultPlanner {
		t.planner = nil
		t.command += " -default-planner"
	}
	var err error
	if t.version, err = t.serverVersion(ctx); err != nil {
		return nil, err
	}
	p := txnproto.MustProtocol(s.protocol)
	if t.params, err = txnproto.NewParams(p.Name, p.Params, merged(t.given, modelOf(t.version))); err != nil {
		return nil, err
	}
	list := func(all []string) string { return cmp.Or(strings.Join(all, "\n          "), "defaults") }
	fmt.Printf("server    %s\nplanner   %s\nsettings  %s\n", t.version, list(t.planner), list(t.setup(t.given)))
	return t, nil
}

func merged(usual, given map[string]string) map[string]string {
	all := map[string]string{}
	maps.Copy(all, usual)
	maps.Copy(all, given)
	return all
}

// modelOf returns the parameters that select a server's rules in the simulator.
func modelOf(version string) map[string]string {
	var major, minor int
	if _, err := fmt.Sscanf(version, "mysql %d.%d", &major, &minor); err != nil {
		return nil
	}
	if major < 9 || major == 9 && minor < 6 {
		return map[string]string{"server": "mysql8"}
	}
	return map[string]string{"server": "mysql"}
}

func (t *target) serverVersion(ctx context.Context) (string, error) {
	db, done, err := t.database(t.source)
	if err != nil {
		return "", err
	}
	defer done()
	var version string
	err = db.QueryRowContext(ctx, t.versionQuery).Scan(&version)
	return t.name + " " + version, err
}

func (t *target) simulate(script *sessions.Script, order []int) (*sessions.Result, error) {
	script.AssumePlans = true // caveats are not compared
	return script.Run(txnproto.MustProtocol(t.protocol), t.params, here.DialectOf(t.protocol), order)
}

func (t *target) summarize(counts *tally) {
	fmt.Printf("\n%s versus protocol %s\n%s", t.name, t.protocol, counts)
}
