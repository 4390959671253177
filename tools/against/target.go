package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/course/sessions"
	"interleave/txnproto"
	here "interleave/workloads/sql"
)

// target is a running system and the simulator configured to match it.
type target struct {
	system
	source  string
	given   map[string]string // the parameters that are set on both sides
	params  txnproto.Params
	command string // that selects this configuration
	version string
}

// connect checks that the system answers, prints its version, and verifies its settings.
func connect(ctx context.Context, o *options) (*target, error) {
	s, ok := systems[o.system]
	if !ok {
		return nil, fmt.Errorf("system %q: want postgres, mariadb, mysql or sqlite", o.system)
	}
	t := &target{system: *s, source: o.source, given: o.params, command: "scripts/against " + o.system}
	for _, name := range slices.Sorted(maps.Keys(o.params)) {
		t.command += fmt.Sprintf(" -param '%s=%s'", name, o.params[name])
	}
	var err error
	if t.version, err = t.serverVersion(ctx); err != nil {
		return nil, err
	}
	p := txnproto.MustProtocol(s.protocol)
	if t.params, err = txnproto.NewParams(p.Name, p.Params, merged(t.given, modelOf(t.version))); err != nil {
		return nil, err
	}
	fmt.Printf("server    %s\nsettings  %s\n", t.version, cmp.Or(strings.Join(t.setup(t.given), "\n          "), "defaults"))
	return t, t.verifySettings(ctx, p)
}

// verifySettings returns an error for each setting of the server that differs from the simulator's.
func (t *target) verifySettings(ctx context.Context, p *txnproto.Protocol) error {
	db, done, err := t.database(t.source)
	if err != nil {
		return err
	}
	defer done()
	c, err := t.open(ctx, db, t.given)
	if err != nil {
		return err
	}
	defer c.c.Close()
	ours := maps.Clone(t.assumed)
	for _, d := range p.Params {
		// No server has a setting for an assumption, for the choice of the product or for SQLite's mode of BEGIN.
		if !d.Assumption && d.Name != "server" && d.Name != "transaction" {
			ours[d.Name] = cmp.Or(t.given[d.Name], d.Default)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(ours)) {
		var theirs string
		if failed := c.c.QueryRowContext(ctx, t.show(name)).Scan(&theirs); failed != nil {
			return fmt.Errorf("%s: %w", t.show(name), failed)
		}
		if !strings.EqualFold(theirs, t.shown(ours[name])) {
			err = errors.Join(err, fmt.Errorf("%s is %s on the server, but %s in the simulator", name, theirs, ours[name]))
		}
	}
	if err == nil {
		fmt.Printf("verified  %d settings equal the simulator's\n", len(ours))
	}
	return err
}

// shown returns a parameter's value as the server shows it.
func (s *system) shown(value string) string {
	if d, err := time.ParseDuration(value); err == nil {
		return strconv.FormatInt(int64(d/s.unit), 10)
	}
	return cmp.Or(map[string]string{"false": "0", "true": "1"}[value], value)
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
