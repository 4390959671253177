package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/internal/repcrec"
	"interleave/internal/base/atomicfile"
	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/sim/sessions"
	"interleave/sim/stepwise"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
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
  simulate schedule --file exercise.txt --classify
          classify a schedule from a file without running it

Without --protocol, classifies the schedule (conflict and view serializable,
recoverable, cascadeless, strict, allowed by 2PL or timestamp ordering), lists
its anomalies and summarizes the outcome under every protocol. With --protocol,
submits the operations in the order written and shows the result of each step.

Notation:
  r1(x) w1(x) w1(x=y+5)      read, write      b1 c1 a1      begin, commit, abort
  u1(x)                      read for update  i1(x) d1(x)   insert, delete
  r1[a..c]                   range read       s1(p) rb1(p)  savepoint, rollback
  r1(x) nowait, skip locked  do not block     x=10 y=20;    initial values
  10ms: r1(x)                submission time  # ...         comment
  TS(T1)=3 TS(T2)=8          timestamps       T1: x := x*2  local computation
Separators are optional and operations may be upper case: R1(X); W2(Y); C1;

A schedule can also be SQL, with a session name before each statement:
  create table t (id int primary key, n int); insert into t values (1, 0);
  A: begin; A: update t set n = 1; B: select n from t; A: commit;
--file also accepts PostgreSQL isolation tester specs, and the test files of the
RepCRec course project.
See docs/schedules.md for the full notation.
`

// scheduleFlags are the settings of the command.
type scheduleFlags struct {
	protocols, file, format          string
	param                            []string
	startTime, rules                 string
	classify, explain, retry         bool
	allOrders                        bool
	dir, precedence, timeline, waits string
}

func (a *app) scheduleCommand() *cobra.Command {
	f := &scheduleFlags{format: "text", rules: "auto"}
	c := &cobra.Command{
		Use:   "schedule SCHEDULE",
		Short: "Classify a textbook schedule and run it under each protocol",
		RunE: func(_ *cobra.Command, args []string) error {
			f.standardizeProtocols()
			return a.schedule(f, args)
		},
	}
	fl := c.Flags()
	textVar(fl, &f.protocols, "protocol", "comma-separated protocol names, or all", "run the schedule under these `protocols` (comma-separated, or all)")
	fl.StringArrayVar(&f.param, "param", nil, "set a protocol parameter, `name=value` (victim=oldest, 2pl.victim=oldest); may be repeated")
	textVar(fl, &f.file, "file", "a file, or - for standard input", "read the schedule from a `file`, - for standard input")
	fl.BoolVar(&f.classify, "classify", false, "classify the schedule without running it")
	fl.BoolVar(&f.explain, "explain", false, "show the lock table, timestamps or validation state after each step; for SQL, the access paths")
	fl.BoolVar(&f.allOrders, "all-orders", false, "run every interleaving of the sessions' statements (SQL only)")
	textVar(fl, &f.startTime, "start-time", "a date and time", "`time` at which now() starts, in UTC (SQL only; default "+sql.DefaultStart+")")
	fl.BoolVar(&f.retry, "retry", false, "retry aborted transactions")
	choiceVar(c, &f.format, "format", []string{"text", "json"}, "output `format`: text or json")
	choiceVar(c, &f.rules, "rules", []string{"auto", "repcrec", "textbook"}, "`rules` for begin(T1) W(T1,x2,5) end(T1): auto, repcrec or textbook")
	textVar(fl, &f.dir, "svg", "a directory", "write all diagrams to this `directory`")
	textVar(fl, &f.precedence, "precedence", "a file, .svg or .dot", "write the precedence graph to this `file`, .svg or .dot")
	textVar(fl, &f.timeline, "timeline", "a file, .svg", "write the timeline to this `file`, .svg")
	textVar(fl, &f.waits, "waits", "a file, .svg or .dot", "write the largest waits-for graph to this `file`, .svg or .dot")
	_ = c.RegisterFlagCompletionFunc("protocol", completeList(append(protocolNames(), "all")))
	_ = c.RegisterFlagCompletionFunc("param", completeParam(func() []txnproto.Param { return paramsOf(f.protocols) }))
	return c
}

// writeScheduleHelp puts examples before flags.
func writeScheduleHelp(w io.Writer, c *cobra.Command) {
	fmt.Fprintf(w, "%s.\n\n%s\nFlags:\n%s", c.Short, scheduleHelp, c.LocalFlags().FlagUsagesWrapped(helpWidth))
}

func protocolNames() []string {
	var names []string
	for _, p := range txnproto.Protocols() {
		names = append(names, p.Name)
	}
	return names
}

func (a *app) schedule(f *scheduleFlags, args []string) error {
	switch {
	case f.classify && f.protocols != "":
		return badf("classify: cannot be combined with --protocol")
	case f.classify && f.retry:
		return badf("classify: cannot be combined with --retry")
	case f.classify && len(f.param) > 0:
		return badf("classify: cannot be combined with --param")
	case f.explain && f.protocols == "":
		return badf("explain: requires --protocol")
	case f.waits != "" && (f.protocols == "" || f.several()):
		return badf("waits: requires --protocol with exactly one protocol")
	case f.precedence != "" && f.several():
		return badf("precedence: want at most one protocol; use --svg DIR for several")
	case f.timeline != "" && f.several():
		return badf("timeline: want at most one protocol; use --svg DIR for several")
	}
	var before []pictureFile
	for _, p := range f.files() {
		if p.file == "" {
			continue
		}
		if !slices.Contains(p.kinds, filepath.Ext(p.file)) {
			return badf("%s: %q: want a file name ending in %s", p.flag, p.file, strings.Join(p.kinds, " or "))
		}
		for _, b := range before {
			if filepath.Clean(p.file) == filepath.Clean(b.file) {
				return badf("%s: %q is also used by --%s: want a different file", p.flag, p.file, b.flag)
			}
		}
		before = append(before, p)
	}
	a.noteRepeatedParams(f.param)
	file, text, err := a.scheduleText(f, args)
	if err != nil {
		return err
	}
	replicated, done, err := a.repCRec(f, text)
	if done || err != nil {
		return err
	}
	if sessions.Recognises(text) {
		return a.sessions(f, file, text)
	}
	if f.startTime != "" {
		return badf("start-time: applies only to SQL sessions")
	}
	if f.allOrders {
		return badf("all-orders: applies only to SQL schedules")
	}
	s, err := readSchedule(text)
	if err != nil {
		if info, missing := os.Stat(text); missing == nil && !info.IsDir() {
			return badf("schedule: %q is a file, not a schedule: want --file %[1]s", text)
		}
		return err
	}
	if f.protocols != "" && f.format != "json" { // otherwise the classification has them
		for _, w := range s.Warnings() {
			a.note(w)
		}
	}
	if err := f.canDraw(); err != nil {
		return err
	}
	var runs []*stepwise.Result
	if !f.classify {
		if runs, err = f.run(s); err != nil {
			return err
		}
	}
	class := schedule.Classify(s, schedule.Options{})
	// Before anything is printed: head, for one, ends the command when it has read enough.
	drawn := f.pictures(class, runs)
	if f.format == "json" {
		err = writeScheduleJSON(a.out, class, runs, replicated)
	} else {
		a.showSchedule(class, runs, f.protocols != "")
	}
	if err != nil {
		return err
	}
	for _, r := range runs {
		if !r.Kept || r.Stuck {
			a.code = exitFailed
		}
	}
	return drawn
}

// noteRepeatedParams reports parameters with several values, which only run sweeps.
func (a *app) noteRepeatedParams(params []string) {
	seen := map[string]string{}
	for _, param := range params {
		name, value, _ := strings.Cut(param, "=")
		if old, ok := seen[name]; ok && old != value {
			a.note(fmt.Sprintf("--param %s is repeated: %q replaces %q", name, value, old))
		}
		seen[name] = value
	}
}

// several reports whether more than one protocol is asked for.
func (f *scheduleFlags) several() bool {
	return f.protocols == "all" || strings.Contains(f.protocols, ",")
}

// pictureFile is a file that a flag asks for, with the kinds of names it may have.
type pictureFile struct {
	flag, file string
	kinds      []string
}

// files are the single pictures that may be asked for; those without a name are not.
func (f *scheduleFlags) files() []pictureFile {
	both := []string{".svg", ".dot"}
	return []pictureFile{{"precedence", f.precedence, both}, {"timeline", f.timeline, both[:1]}, {"waits", f.waits, both}}
}

// canDraw reports, before anything is run, what would keep the pictures from being
// written. It makes the directory, and leaves files as they are.
func (f *scheduleFlags) canDraw() error {
	for _, p := range f.files() {
		if p.file != "" {
			if err := atomicfile.CheckWritable(p.flag, p.file); err != nil {
				return err
			}
		}
	}
	if f.dir == "" {
		return nil
	}
	if err := os.MkdirAll(f.dir, 0o777); err != nil {
		return badf("svg: %w", err)
	}
	return atomicfile.CheckWritable("svg", filepath.Join(f.dir, "timeline.svg"))
}

// scheduleText reads the schedule's text from the arguments or the file, whose name comes first.
func (a *app) scheduleText(f *scheduleFlags, args []string) (file, text string, err error) {
	file, text = "schedule", strings.Join(args, " ")
	switch {
	case f.file != "" && len(args) > 0:
		return "", "", badf("schedule: given both as an argument and with --file: want one of them")
	case f.file != "":
		data, err := readInput(f.file, a.in, schedule.MaxText)
		if err != nil {
			return "", "", badf("file: %w", err)
		}
		file, text = f.file, string(data)
	case len(args) == 0:
		return "", "", badf("schedule: missing argument: want a schedule such as 'r1(x) w2(x) c1 c2', in quotes, or --file FILE")
	}
	return file, text, nil
}

func readSchedule(text string) (*schedule.Schedule, error) {
	s, err := schedule.Parse(text)
	if err != nil {
		return nil, err // a *schedule.SyntaxError: bad input, in several lines
	}
	if len(s.Ops) == 0 {
		return nil, badf("schedule: no operations: want a schedule such as 'r1(x) w2(x) c1 c2'")
	}
	return s, nil
}

// standardizeProtocols gives the protocols their registered spelling.
func (f *scheduleFlags) standardizeProtocols() {
	names := strings.Split(f.protocols, ",")
	for i, name := range names {
		names[i] = input.Choice(name, append(protocolNames(), "all"))
	}
	f.protocols = strings.Join(names, ",")
}

// run runs s under the protocols that are asked for, under all when none is.
func (f *scheduleFlags) run(s *schedule.Schedule) ([]*stepwise.Result, error) {
	names := strings.Split(f.protocols, ",")
	if f.protocols == "" || f.protocols == "all" {
		names = protocolNames()
	}
	for i := range names {
		names[i] = strings.TrimSpace(names[i])
	}
	for i, name := range names {
		if name == "all" {
			return nil, badf("protocol: %q: want either all or a list of names", f.protocols)
		}
		if slices.Contains(names[:i], name) {
			return nil, badf("protocol: %q is listed twice", name)
		}
	}
	given, err := f.params(names)
	if err != nil {
		return nil, err
	}
	var runs []*stepwise.Result
	for _, name := range names {
		r, err := stepwise.Run(name, given[name], s, stepwise.Options{Retry: f.retry, Explain: f.explain})
		if err != nil {
			return nil, bad(err)
		}
		runs = append(runs, r)
	}
	return runs, nil
}

// params gives each parameter to the protocol it names, or to all that have it.
func (f *scheduleFlags) params(names []string) (map[string]map[string]string, error) {
	given := map[string]map[string]string{}
	for _, name := range names {
		given[name] = map[string]string{}
	}
	for _, text := range f.param {
		key, value, ok := strings.Cut(text, "=")
		if !ok {
			return nil, badf("param: %q: want name=value or protocol.name=value", text)
		}
		owner, param, owned := strings.Cut(key, ".")
		if owned {
			if owner = input.Choice(owner, names); given[owner] == nil {
				return nil, badf("param: %q is for %s, which is not selected: want one of %s", text, owner, strings.Join(names, ", "))
			}
			given[owner][param] = value
			continue
		}
		taken := false
		for _, name := range names {
			p, known := txnproto.ProtocolNamed(name)
			if known && slices.ContainsFunc(p.Params, func(d txnproto.Param) bool { return input.Choice(key, []string{d.Name}) == d.Name }) {
				given[name][key], taken = value, true
			}
		}
		if !taken {
			return nil, badf("param: no selected protocol has a parameter %q; see simulate list protocols", key)
		}
	}
	return given, nil
}

// showSchedule prints each run step by step if detail is set, and otherwise the classification.
func (a *app) showSchedule(class *schedule.Classification, runs []*stepwise.Result, detail bool) {
	var text layout.Styled // writes to it cannot fail
	if detail {
		for _, r := range runs {
			_ = r.WriteReport(&text)
			if len(runs) > 1 {
				text.WriteString("\n")
			}
		}
	} else {
		text.WriteString(class.Report())
		if len(runs) > 0 {
			text.WriteString("\nOutcome by protocol (--protocol NAME shows each step)\n")
		}
	}
	if len(runs) > 1 {
		_ = stepwise.WriteTable(&text, runs)
	}
	a.show(text.String())
}

func writeScheduleJSON(w io.Writer, class *schedule.Classification, runs []*stepwise.Result, replicated []*repcrec.Result) error {
	out, err := json.MarshalIndent(struct {
		Classification *schedule.Classification `json:"classification"`
		Runs           []*stepwise.Result       `json:"runs"`
		RepCRec        []*repcrec.Result        `json:"repcrec,omitempty"`
	}{class, append([]*stepwise.Result{}, runs...), replicated}, "", "  ")
	if err != nil {
		return fmt.Errorf("schedule: %w", err)
	}
	_, err = fmt.Fprintf(w, "%s\n", out)
	return err
}

// pictures writes the files that are asked for. Those of the schedule as it was
// executed are drawn when it is run under one protocol.
func (f *scheduleFlags) pictures(class *schedule.Classification, runs []*stepwise.Result) error {
	if f.dir != "" {
		if err := f.all(class, runs); err != nil {
			return err
		}
	}
	var one *stepwise.Result
	if f.protocols != "" && len(runs) == 1 {
		one = runs[0]
	}
	if f.precedence != "" {
		c := class
		if one != nil {
			if c = one.Class; c == nil {
				return badf("precedence: the execution under %s is not a single-version schedule, so it has no precedence graph", one.Protocol)
			}
		}
		if err := writePicture("precedence", f.precedence, c.GraphSVG, c.GraphDOT); err != nil {
			return err
		}
	}
	if f.timeline != "" {
		svg := func() string { return schedule.TimelineSVG(class.Schedule) }
		if one != nil {
			svg = one.TimelineSVG
		}
		if err := writePicture("timeline", f.timeline, svg, nil); err != nil {
			return err
		}
	}
	if f.waits == "" {
		return nil
	}
	return writePicture("waits", f.waits, one.Waits.SVG, one.Waits.DOT)
}

// all writes every picture into the directory.
func (f *scheduleFlags) all(class *schedule.Classification, runs []*stepwise.Result) error {
	files := map[string]string{
		"precedence.svg": class.GraphSVG(), "precedence.dot": class.GraphDOT(),
		"timeline.svg": schedule.TimelineSVG(class.Schedule),
	}
	for _, r := range runs {
		files[r.Protocol+"-timeline.svg"] = r.TimelineSVG()
		if r.Class != nil {
			files[r.Protocol+"-precedence.svg"], files[r.Protocol+"-precedence.dot"] = r.Class.GraphSVG(), r.Class.GraphDOT()
		}
		if len(r.Waits.Edges) > 0 {
			files[r.Protocol+"-waits.svg"], files[r.Protocol+"-waits.dot"] = r.Waits.SVG(), r.Waits.DOT()
		}
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := atomicfile.Write(filepath.Join(f.dir, name), atomicfile.OwnPart, files[name]); err != nil {
			return fmt.Errorf("svg: %w", err)
		}
	}
	return nil
}

// writePicture writes a picture in the format that its file's name asks for.
func writePicture(flag, file string, svg, dot func() string) error {
	draw := svg
	if filepath.Ext(file) == ".dot" {
		draw = dot
	}
	if err := atomicfile.Write(file, atomicfile.OwnPart, draw()); err != nil {
		return fmt.Errorf("%s: %w", flag, err)
	}
	return nil
}
