package cli

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"interleave/course"
	"interleave/course/render"
	"interleave/sim/stepwise/textbook"
	"interleave/txnproto/conformance/suite"
	"interleave/txnproto/schedule"
	"interleave/workloads/sql"
)

const scheduleHelp = `Examples:
  simulate schedule "r1(x) r2(x) w1(x) w2(x) c1 c2"
          classify the schedule and compare all protocols
  simulate schedule "x=100; r1(x) w1(x=x+10) r2(x) c1 c2" --protocol 2pl
          run it step by step under two-phase locking
  simulate schedule "r1(x) r2(y) w1(y) w2(x)" --protocol 2pl,to,occ --explain
          also show the lock table, timestamps and validation state
  simulate schedule "w1(x) w2(y) w1(y) w2(x)" --protocol 2pl --svg diagrams
          draw the timeline, precedence graph and waits-for graph
  simulate schedule "r1(x) r2(x) w1(x) w2(x) c1 c2" --protocol spanner,tidb
          run it under the models of production systems
  simulate schedule "st1 st2 w1(x) r2(x) c1" --protocol to-commit-bit
          apply a textbook's rules for timestamp ordering with commit bits
  simulate schedule --file exercise.txt --classify
          classify a schedule from a file without running it

Without --protocol, classifies the schedule (conflict and view serializable,
recoverable, cascadeless, strict, allowed by 2PL or timestamp ordering), lists
its anomalies and summarizes the outcome under every protocol. With --protocol,
submits the operations in the order written and shows the result of each step.
The systems spanner, percolator, tidb, cockroach, foundationdb and etcd run only
if --protocol names them. Under to, to-thomas, to-strict and mvto, the
textbook's answer comes first, and the simulator's steps follow if they differ.

Notation:
  r1(x) w1(x) w1(x=y+5)      read, write      b1 c1 a1      begin, commit, abort
  u1(x)                      read for update  i1(x) d1(x)   insert, delete
  r1[a..c]                   range read       s1(p) rb1(p)  savepoint, rollback
  r1(x) nowait, skip locked  do not block     x=10 y=20;    initial values
  10ms: r1(x)                submission time  # ...         comment
  TS(T1)=3 TS(T2)=8          timestamps       T1: x := x*2  local computation
  RTS(x)=7 WTS(x)=5          item timestamps  T: r(x)       named by a letter
Separators are optional and operations may be upper case: R1(X); W2(Y); C1;

An exercise can also have explicit lock requests or validation steps:
  S1(A) X2(B) X2(A) unlock1(A)    lock table decisions, and the two-phase test
  R1(A,B) R2(B) V1 V2 W1(B)       validations, with the sets that they compare
  hierarchy: db(f(a, b)); ...     multiple-granularity locking; without lock
                                  requests, the locks that each access needs

A schedule can also be SQL, with a session name before each statement:
  create table t (id int primary key, n int); insert into t values (1, 0);
  A: begin; A: update t set n = 1; B: select n from t; A: commit;
--file also accepts PostgreSQL isolation tester specs, and the test files of the
RepCRec course project.
See docs/reference/schedules.md for the full notation.
`

// scheduleCommand implements simulate schedule. Package course reads and runs its input.
type scheduleCommand struct {
	env     *environment
	request course.Request
	file    string
	format  string
	rules   string
}

func newScheduleCommand(env *environment) *cobra.Command {
	cmd := &scheduleCommand{env: env, format: "text", rules: "auto"}
	c := &cobra.Command{
		Use:   "schedule SCHEDULE",
		Short: "Classify a textbook schedule and run it under each protocol",
		Long:  scheduleHelp,
		Args:  cmd.checkArgs,
		RunE:  cmd.run,
	}
	c.SetHelpFunc(printScheduleHelp)
	r := &cmd.request
	textVar(c, &r.Protocols, "protocol", "comma-separated protocol names, or all", "run the schedule under these `protocols` (comma-separated, or all), which may include "+textbook.CommitBit)
	c.Flags().StringArrayVar(&r.Params, "param", nil, "set a protocol parameter, `name=value` (victim=oldest, 2pl.victim=oldest); may be repeated")
	defineDiagramFlags(c, &r.Diagrams)
	inputVar(c, &cmd.file, "file", "a file, or - for standard input", "read the schedule from a `file`, - for standard input")
	c.Flags().BoolVar(&r.Classify, "classify", false, "classify the schedule without running it")
	c.Flags().BoolVar(&r.Explain, "explain", false, "show the lock table, timestamps or validation state after each step; for a protocol in a file, its calls, prints and fields; for a system, the messages; for SQL, the access paths")
	c.Flags().BoolVar(&r.AllOrders, "all-orders", false, "run every interleaving of the sessions' statements (SQL only)")
	textVar(c, &r.StartTime, "start-time", "a date and time", "`time` at which now() starts, in UTC (SQL only; default "+sql.DefaultStart+")")
	c.Flags().BoolVar(&r.Retry, "retry", false, "retry aborted transactions")
	choiceVar(c, &cmd.format, "format", []string{"text", "json"}, "output `format`: text or json")
	choiceVar(c, &cmd.rules, "rules", []string{"auto", "repcrec", "textbook"}, "`rules` for begin(T1) W(T1,x2,5) end(T1): auto, repcrec or textbook")
	return c
}

// printScheduleHelp puts the examples before the flags.
func printScheduleHelp(c *cobra.Command, _ []string) {
	fmt.Fprintf(c.OutOrStdout(), "%s.\n\n%s\nFlags:\n%s", c.Short, c.Long, c.LocalFlags().FlagUsagesWrapped(helpWidth))
}

func (cmd *scheduleCommand) run(c *cobra.Command, args []string) error {
	if err := cmd.completeRequest(args); err != nil {
		return err
	}
	if suite.IsClusterSchedule(cmd.request.Text) {
		return cmd.replayOnCluster(c)
	}
	cmd.request.Starves = suite.Starves
	answer, err := course.Solve(&cmd.request)
	fmt.Fprint(cmd.env.err, render.Notes(answer, "simulate: "))
	if err != nil {
		return cmd.suggestFile(err)
	}
	if err := prepareDiagrams(cmd.env, cmd.request.Diagrams); err != nil {
		return err
	}
	// The files are written first, because printing to a closed pipe, as with head(1), kills the process.
	filesErr := writeDiagrams(cmd.env, answer)
	if !cmd.request.JSON {
		cmd.env.show(render.Text(answer))
	} else if err := cmd.env.showJSON("schedule", render.JSON(answer)); err != nil {
		return err
	}
	if answer.Failed {
		cmd.env.fail()
	}
	return filesErr
}

// completeRequest checks the flags, and then reads the text.
func (cmd *scheduleCommand) completeRequest(args []string) (err error) {
	r := &cmd.request
	r.Rules, r.JSON = course.Rules(cmd.rules), cmd.format == "json"
	r.Normalize()
	if err := cmp.Or(r.Check(), checkDiagramFiles(r.Diagrams)); err != nil {
		return err
	}
	cmd.noteRepeatedParams()
	r.File, r.Text, err = cmd.readText(args)
	return err
}

// noteRepeatedParams reports a parameter with several values. Unlike run, schedule uses only the last.
func (cmd *scheduleCommand) noteRepeatedParams() {
	seen := map[string]string{}
	for _, param := range cmd.request.Params {
		name, value, _ := strings.Cut(param, "=")
		if old, ok := seen[name]; ok && old != value {
			cmd.env.note(fmt.Sprintf("--param %s is repeated: %q replaces %q", name, value, old))
		}
		seen[name] = value
	}
}

// suggestFile replaces the syntax error of a text that is the name of a file.
func (cmd *scheduleCommand) suggestFile(err error) error {
	if _, syntax := errors.AsType[*schedule.SyntaxError](err); !syntax {
		return err
	}
	if info, statErr := os.Stat(cmd.request.Text); statErr == nil && !info.IsDir() {
		return badf("schedule: %q is a file, not a schedule: want --file %[1]s", cmd.request.Text)
	}
	return err
}

// checkArgs requires either arguments or --file.
func (cmd *scheduleCommand) checkArgs(_ *cobra.Command, args []string) error {
	switch {
	case cmd.file != "" && len(args) > 0:
		return badf("schedule: given both as an argument and with --file: want one of them")
	case cmd.file == "" && len(args) == 0:
		return badf(`schedule: missing argument: want a schedule such as "r1(x) w2(x) c1 c2", in quotes, or --file FILE`)
	}
	return nil
}

// readText returns the input from the arguments or from --file, with its name for error messages.
func (cmd *scheduleCommand) readText(args []string) (file, text string, err error) {
	if cmd.file == "" {
		return "schedule", strings.Join(args, " "), nil
	}
	data, err := readInput(cmd.file, cmd.env.in, schedule.MaxText)
	if err != nil {
		return "", "", badf("file: %w", err)
	}
	return cmd.file, string(data), nil
}
