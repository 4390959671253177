package cli

import (
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/internal/scheduleinput"
	"interleave/internal/course/run/repcrec"
	"interleave/internal/course/run/stepwise"
	"interleave/internal/course/run/textbook"
	"interleave/internal/course/schedule"
	"interleave/workloads/sql"
)

const scheduleHelp = `Examples:
  simulate schedule 'r1(x) r2(x) w1(x) w2(x) c1 c2'
          classify the schedule and compare all protocols
  simulate schedule 'x=100; r1(x) w1(x=x+10) r2(x) c1 c2' --protocol 2pl
          run it step by step under two-phase locking
  simulate schedule 'r1(x) r2(y) w1(y) w2(x)' --protocol 2pl,to,occ --explain
          also show the lock table, timestamps and validation state
  simulate schedule 'w1(x) w2(y) w1(y) w2(x)' --protocol 2pl --svg diagrams
          draw the timeline, precedence graph and waits-for graph
  simulate schedule 'r1(x) r2(x) w1(x) w2(x) c1 c2' --protocol spanner,tidb
          run it under the models of production systems
  simulate schedule 'st1 st2 w1(x) r2(x) c1' --protocol to-commit-bit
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

// scheduleCommand implements simulate schedule. Its input is a textbook schedule, a lock or validation
// exercise (scheduleexercise.go), a script of SQL sessions (schedulesql.go) or a RepCRec test (schedulerepcrec.go).
type scheduleCommand struct {
	env       *environment
	protocols protocolFlags
	diagrams  diagramFlags
	file      string
	format    string
	rules     string
	startTime string
	classify  bool
	explain   bool
	retry     bool
	allOrders bool
}

func newScheduleCommand(env *environment) *cobra.Command {
	cmd := &scheduleCommand{env: env, format: "text", rules: "auto"}
	c := &cobra.Command{
		Use:   "schedule SCHEDULE",
		Short: "Classify a textbook schedule and run it under each protocol",
		Long:  scheduleHelp,
		RunE:  cmd.run,
	}
	c.SetHelpFunc(printScheduleHelp)
	cmd.protocols.define(c)
	cmd.diagrams.define(c)
	inputVar(c, &cmd.file, "file", "a file, or - for standard input", "read the schedule from a `file`, - for standard input")
	c.Flags().BoolVar(&cmd.classify, "classify", false, "classify the schedule without running it")
	c.Flags().BoolVar(&cmd.explain, "explain", false, "show the lock table, timestamps or validation state after each step; for a system, the messages; for SQL, the access paths")
	c.Flags().BoolVar(&cmd.allOrders, "all-orders", false, "run every interleaving of the sessions' statements (SQL only)")
	textVar(c, &cmd.startTime, "start-time", "a date and time", "`time` at which now() starts, in UTC (SQL only; default "+sql.DefaultStart+")")
	c.Flags().BoolVar(&cmd.retry, "retry", false, "retry aborted transactions")
	choiceVar(c, &cmd.format, "format", []string{"text", "json"}, "output `format`: text or json")
	choiceVar(c, &cmd.rules, "rules", []string{"auto", "repcrec", "textbook"}, "`rules` for begin(T1) W(T1,x2,5) end(T1): auto, repcrec or textbook")
	return c
}

// printScheduleHelp puts the examples before the flags.
func printScheduleHelp(c *cobra.Command, _ []string) {
	fmt.Fprintf(c.OutOrStdout(), "%s.\n\n%s\nFlags:\n%s", c.Short, c.Long, c.LocalFlags().FlagUsagesWrapped(helpWidth))
}

func (cmd *scheduleCommand) run(_ *cobra.Command, args []string) error {
	cmd.protocols.normalize()
	if err := cmd.checkFlags(); err != nil {
		return err
	}
	cmd.protocols.noteRepeatedParams(cmd.env)
	file, text, err := cmd.readText(args)
	if err != nil {
		return err
	}
	reading := cmd.detect(text)
	if reading.Ambiguous && reading.Kind != scheduleinput.RepCRec {
		cmd.env.note("read as a textbook schedule; for RepCRec's sites and initial values, use --rules repcrec with --protocol 2pl or ssi")
	}
	switch {
	case reading.Kind == scheduleinput.RepCRec:
		return cmd.runRepCRec(text, reading.Ambiguous)
	case reading.Kind == scheduleinput.Textbook:
		return cmd.runTextbook(text, nil)
	case cmd.explain && !cmd.protocols.isSet():
		return badf("explain: requires --protocol")
	default:
		return cmd.runSessions(file, text)
	}
}

// detect decides what kind of input text is.
func (cmd *scheduleCommand) detect(text string) scheduleinput.Reading {
	opt := scheduleinput.Options{Rules: scheduleinput.Rules(cmd.rules), NeedsTextbook: cmd.flagNotForRepCRec() != ""}
	if cmd.protocols.isSet() {
		opt.Protocols = cmd.protocols.listed()
	}
	return scheduleinput.Detect(text, opt)
}

// checkFlags rejects the flags that conflict whatever the input is.
func (cmd *scheduleCommand) checkFlags() error {
	switch {
	case cmd.classify && cmd.protocols.isSet():
		return badf("classify: cannot be combined with --protocol")
	case cmd.classify && cmd.retry:
		return badf("classify: cannot be combined with --retry")
	case cmd.classify && len(cmd.protocols.params) > 0:
		return badf("classify: cannot be combined with --param")
	case cmd.classify && cmd.describesRun() != "":
		return badf("classify: cannot be combined with --%s", cmd.describesRun())
	}
	return cmd.diagrams.check(&cmd.protocols)
}

// describesRun returns the name of a given flag that shows the details of a run, or "".
func (cmd *scheduleCommand) describesRun() string {
	return firstUsed([]flagUse{{"explain", cmd.explain}, {"waits", cmd.diagrams.waits != ""}})
}

// flagUse says whether a flag has a value other than its default.
type flagUse struct {
	name string
	used bool
}

// firstUsed returns the name of the first flag that is used, or "".
func firstUsed(flags []flagUse) string {
	for _, f := range flags {
		if f.used {
			return f.name
		}
	}
	return ""
}

// readText returns the input from the arguments or from --file, with its name for error messages.
func (cmd *scheduleCommand) readText(args []string) (file, text string, err error) {
	file, text = "schedule", strings.Join(args, " ")
	switch {
	case cmd.file != "" && len(args) > 0:
		return "", "", badf("schedule: given both as an argument and with --file: want one of them")
	case cmd.file != "":
		data, err := readInput(cmd.file, cmd.env.in, schedule.MaxText)
		if err != nil {
			return "", "", badf("file: %w", err)
		}
		file, text = cmd.file, string(data)
	case len(args) == 0:
		return "", "", badf("schedule: missing argument: want a schedule such as 'r1(x) w2(x) c1 c2', in quotes, or --file FILE")
	}
	return file, text, nil
}

// runTextbook classifies and runs a textbook schedule. repCRecResults are added to JSON output.
func (cmd *scheduleCommand) runTextbook(text string, repCRecResults []*repcrec.Result) error {
	if cmd.startTime != "" {
		return badf("start-time: applies only to SQL sessions")
	}
	if cmd.allOrders {
		return badf("all-orders: applies only to SQL schedules")
	}
	s, e, err := schedule.ParseExercise(text)
	switch {
	case err != nil:
		if info, statErr := os.Stat(text); statErr == nil && !info.IsDir() {
			return badf("schedule: %q is a file, not a schedule: want --file %[1]s", text)
		}
		return err // describeError reports a *schedule.SyntaxError as bad input.
	case e != nil:
		return cmd.runExercise(e)
	case len(s.Ops) == 0:
		return badf("schedule: no operations: want a schedule such as 'r1(x) w2(x) c1 c2'")
	case cmd.describesRun() != "" && !cmd.protocols.isSet() && repCRecResults == nil: // Only a schedule has no default protocol.
		return badf("%s: requires --protocol", cmd.describesRun())
	}
	if cmd.protocols.isSet() && cmd.format != "json" { // Otherwise the classification includes the warnings.
		for _, w := range s.Warnings() {
			cmd.env.note(w)
		}
	}
	if err := cmd.diagrams.prepare(); err != nil {
		return err
	}
	var runs scheduleRuns
	if !cmd.classify {
		if runs, err = cmd.runProtocols(s); err != nil {
			return err
		}
	}
	class := schedule.Classify(s, schedule.Options{})
	// The files are written first, because printing to a closed pipe, as with head(1), kills the process.
	filesErr := cmd.diagrams.write(class, runs, cmd.protocols.isSet())
	if cmd.format == "json" {
		err = cmd.env.showJSON("schedule", struct {
			Classification *schedule.Classification `json:"classification"`
			Textbook       []*textbook.Result       `json:"textbook,omitempty"`
			Runs           []*stepwise.Result       `json:"runs"`
			RepCRec        []*repcrec.Result        `json:"repcrec,omitempty"`
		}{class, runs.textbook, append([]*stepwise.Result{}, runs.simulated...), repCRecResults})
	} else {
		cmd.env.show(runs.text(class, cmd.protocols.isSet()))
	}
	if err != nil {
		return err
	}
	if runs.failed(cmd.protocols.selectsAll()) {
		cmd.env.fail()
	}
	return filesErr
}
