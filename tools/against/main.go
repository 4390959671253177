// Command against runs SQL sessions on a real database and in the simulator, and compares the results.
// scripts/against starts the server; see docs/evidence/simulator.md. It is a separate module, so that
// the simulator does not depend on the drivers.
//
// # Settings
//
// The server keeps its defaults, except for what -param sets on both sides and what a file's own statements set. Before
// any comparison, its settings must equal the protocol's parameters, and the values that the model assumes.
//
// # Random schedules
//
// -schemas repeats these steps:
//
//  1. Generate. A schema has one to three tables of three to five rows, with integer columns, foreign keys
//     (some cascading) and unique, secondary and composite indexes. Two to four sessions run reads, locking
//     reads, inserts, updates, deletes, savepoints and upserts. All four isolation levels occur, sometimes mixed;
//     SQLite has its three transaction modes instead. For InnoDB, some primary keys are composite, and a third
//     of the statements have MIN or MAX, ORDER BY … DESC, a derived table or an upsert (ON DUPLICATE KEY UPDATE,
//     REPLACE, IGNORE).
//  2. Run on the server, whose own list of lock waits says which sessions are blocked, and then in the simulator,
//     under the protocol and the server parameter that match it.
//  3. Compare. The order of rows matters only with ORDER BY, and pg_sleep is not compared.
//  4. Replay a difference twice. One that does not recur is labelled and left unshrunk, but counts.
//  5. Shrink. Tables, sessions, statements and clauses are removed until any further removal loses the symptom.
//     The file records both results, and also runs with simulate schedule --file.
//
// Scripts that the simulator refuses are counted separately, and lower the share of identical ones.
//
// At each step, the server executes the first remaining statement whose session is not blocked, and the simulator then
// follows that order. The tables are never analyzed, so PostgreSQL rarely scans them. To compare sequential scans,
// use -param enable_indexscan=off.
//
// # Labs
//
// For a directory, the outcomes of the lab's run cases are compared. The lab anomalies has session scripts instead, so
// compare it once for each isolation level:
//
//	scripts/against postgres -param default_transaction_isolation=serializable course/labs/anomalies/*.sql
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strings"

	_ "interleave/txnproto/protocols"
)

// options are the command line.
type options struct {
	system, source, shrinkDir string
	params                    paramList
	generate, schemas, seed   uint64
	replay                    bool
	files                     []string
}

func (o *options) surveys() bool { return o.schemas > 0 || o.replay }

func main() {
	var o options
	flag.StringVar(&o.system, "system", "sqlite", "postgres, mariadb, mysql or sqlite")
	flag.StringVar(&o.source, "source", "", "connection string; unused for sqlite")
	flag.Var(&o.params, "param", "set `name=value` on both the protocol and the database; repeatable")
	flag.Uint64Var(&o.generate, "generate", 0, "add `N` random scripts on one table that avoid known differences")
	flag.Uint64Var(&o.schemas, "schemas", 0, "compare `N` random schedules, each on its own random schema")
	flag.Uint64Var(&o.seed, "seed", 1, "seed of -generate and -schemas")
	flag.BoolVar(&o.replay, "replay", false, "compare the files by the method of -schemas")
	flag.StringVar(&o.shrinkDir, "shrink", "", "shrink each difference of -schemas or -replay to a file in `DIR`")
	flag.Parse()
	o.files = flag.Args()
	passed, err := run(context.Background(), &o)
	if err != nil {
		fmt.Fprintln(os.Stderr, "against:", err)
		os.Exit(2)
	}
	if !passed {
		os.Exit(1)
	}
}

func run(ctx context.Context, o *options) (passed bool, err error) {
	switch {
	case o.surveys() && o.generate > 0:
		return false, errors.New("-generate cannot be combined with -schemas or -replay")
	case o.surveys() && o.replay != (len(o.files) > 0):
		return false, errors.New("want -schemas N, -replay FILE..., or both")
	case !o.surveys() && o.shrinkDir != "":
		return false, errors.New("-shrink needs -schemas or -replay")
	}
	t, err := connect(ctx, o)
	if err != nil {
		return false, err
	}
	if o.surveys() {
		return runSurvey(ctx, t, o)
	}
	return runScripts(t, o)
}

func runScripts(t *target, o *options) (passed bool, err error) {
	var all []comparison
	var folders []string
	for _, file := range o.files {
		if info, err := os.Stat(file); err == nil && info.IsDir() {
			folders = append(folders, file)
			continue
		}
		text, err := os.ReadFile(file)
		if err != nil {
			return false, err
		}
		all = append(all, comparison{file, string(text)})
	}
	for i := range o.generate {
		all = append(all, comparison{fmt.Sprintf("random script %d of seed %d", i+1, o.seed), generate(o.system, o.seed, i)})
	}
	marks, err := t.compareAll(all, folders)
	return marks["!"]+marks["r"] == 0, err
}

func runSurvey(ctx context.Context, t *target, o *options) (passed bool, err error) {
	s := &survey{target: t, shrinkDir: o.shrinkDir}
	if o.shrinkDir != "" {
		if err := os.MkdirAll(o.shrinkDir, 0o777); err != nil {
			return false, err
		}
	}
	for _, file := range o.files {
		c, err := readSchedule(file)
		if err != nil {
			return false, err
		}
		if err := s.check(ctx, strings.TrimSuffix(filepath.Base(file), ".sql"), c); err != nil {
			return false, err
		}
	}
	// The first interrupt ends the run after the current schedule, with a summary.
	interrupt, stop := signal.NotifyContext(ctx, os.Interrupt)
	defer stop()
	context.AfterFunc(interrupt, stop)
	for i := uint64(0); i < o.schemas && interrupt.Err() == nil; i++ {
		name := fmt.Sprintf("%s-%d-%d", o.system, o.seed, i+1)
		if err := s.check(ctx, name, generateSchedule(o.system, o.seed, i)); err != nil {
			return false, err
		}
	}
	t.summarize(&s.tally)
	return s.tally.different+s.tally.refused == 0, context.Cause(interrupt)
}

// paramList collects name=value.
type paramList map[string]string

// String implements flag.Value.
func (p *paramList) String() string { return "" }

// Set implements flag.Value.
func (p *paramList) Set(text string) error {
	name, value, ok := strings.Cut(text, "=")
	if !ok {
		return fmt.Errorf("%q: want name=value", text)
	}
	if *p == nil {
		*p = paramList{}
	}
	(*p)[name] = value
	return nil
}
