package cli

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/internal/base/quantity"
	"interleave/internal/base/shell"
	"interleave/internal/course/labs"
	"interleave/reports"
	"interleave/sim/spec"
)

// This file guesses what a refused command line was meant to be. A guess is never run, and it is printed only if
// it is valid.

// intentError is an error with the commands that the user probably meant.
type intentError struct {
	cause  error
	advice string
}

func (e *intentError) Error() string { return e.cause.Error() + "\n" + e.advice }

// guess holds the candidates for one interpretation of a command line.
type guess struct {
	problem string // replaces the message of the error, if that would mislead
	lines   []commandLine
	command string // a complete command, in place of lines
}

// withIntent adds the commands that the user probably meant to err, the error of the command c.
func withIntent(env *environment, c *cobra.Command, err error) error {
	line := splitCommandLine(c, env.args)
	if advice := listCommands(env, line, []commandLine{splitCommandLine(c, withoutSingleQuotes(env.args))}); advice != "" {
		return &intentError{err, "In cmd.exe, only double quotes enclose an argument. Did you mean:" + advice}
	}
	for _, interpret := range []func(*cobra.Command, commandLine) guess{guessList, guessCommand, guessTopic, guessWords, guessOwner, guessValues} {
		g := interpret(c, line)
		advice := listCommands(env, line, g.lines)
		if g.command != "" {
			advice = "\n  " + input.Printable(env.program.invocation.Command(g.command))
		}
		if advice != "" {
			if g.problem != "" {
				err = badf("%s", g.problem)
			}
			return &intentError{err, "Did you mean:" + advice}
		}
	}
	return err
}

// withoutSingleQuotes joins the arguments between single quotes, which cmd.exe passes on as ordinary characters.
func withoutSingleQuotes(args []string) (joined []string) {
	for i := 0; i < len(args); i++ {
		arg := args[i]
		last := i + slices.IndexFunc(args[i:], func(a string) bool { return strings.HasSuffix(a, "'") })
		if strings.HasPrefix(arg, "'") && last >= i {
			arg, i = strings.Trim(strings.Join(args[i:last+1], " "), "'"), last
		}
		joined = append(joined, arg)
	}
	return joined
}

// listCommands returns the valid candidates other than the line that was typed, each on a new line.
func listCommands(env *environment, typed commandLine, candidates []commandLine) (text string) {
	seen := [][]string{typed.args()}
	for _, l := range candidates {
		args := l.args()
		if !slices.ContainsFunc(seen, func(s []string) bool { return slices.Equal(s, args) }) && l.valid() {
			seen, text = append(seen, args), text+"\n  "+input.Printable(env.program.commandLine(args...))
		}
	}
	return text
}

// guessList interprets a list that the shell has split at the spaces after its commas.
func guessList(_ *cobra.Command, line commandLine) (g guess) {
	for i, f := range line.flags {
		if strings.HasSuffix(f.value, ",") && line.words != nil {
			g.lines = append(g.lines, line.withValue(i, f.value+" "+strings.Join(line.words, " ")).as(line.command))
		}
	}
	return g
}

// verbs maps the words of other tools to command lines. In each entry, the first alternative that is valid for the
// other arguments applies.
var verbs = []struct {
	words string
	lines []commandLine
}{
	{"plot plots graph graphs chart charts draw figure figures visualize visualise viz", []commandLine{
		{command: "report", flags: []flagArg{{name: "figures", value: "figures"}}}, {command: "run", flags: []flagArg{{name: "figures", value: "figures"}}},
	}},
	{"html", []commandLine{
		{command: "report", flags: []flagArg{{name: "html", value: "report.html"}}}, {command: "run", flags: []flagArg{{name: "html", value: "report.html"}}},
	}},
	{"export csv", []commandLine{
		{command: "report", flags: []flagArg{{name: "format", value: "csv"}}}, {command: "run", flags: []flagArg{{name: "format", value: "csv"}}},
	}},
	{"bench benchmark sim simulate start exec execute sweep measure rank demo", []commandLine{{command: "run"}}},
	{"test", []commandLine{{command: "verify"}}},
	{"diff cmp regress", []commandLine{{command: "compare"}, {command: "compare", flags: []flagArg{{name: "help", bare: true}}}}},
	{"show view print results summary analyze analyse stats", []commandLine{{command: "list"}, {command: "report"}}},
	{"ls info describe", []commandLine{{command: "list"}}},
	{"validate reproduce replay", []commandLine{{command: "verify"}}},
	{"optimize optimise", []commandLine{{command: "tune"}}},
	{"web ui gui server", []commandLine{{command: "serve"}}},
	{"trace follow", []commandLine{{command: "run", flags: []flagArg{{name: "follow", value: "worst"}}}}},
	{"init new config", []commandLine{{command: "run", flags: []flagArg{{name: "print-spec", bare: true}}}}},
	{"labs tutorial examples learn", []commandLine{{command: "lab"}}},
	{"study studies", []commandLine{{command: "list", words: []string{"experiments"}}}},
}

// guessCommand interprets a first word that is another name for a command, a misspelt command, or a kind of list.
func guessCommand(c *cobra.Command, line commandLine) (g guess) {
	if c.HasParent() || len(line.words) == 0 || meaningsOf(line.words[0], false) != nil {
		return g
	}
	verb, rest := strings.ToLower(line.words[0]), line.words[1:]
	g.problem = fmt.Sprintf("command: %q is unknown", line.words[0])
	var targets []commandLine
	for _, v := range verbs {
		if slices.Contains(strings.Fields(v.words), verb) {
			targets = v.lines
		}
	}
	if isListing(verb) && len(rest) == 0 {
		targets = []commandLine{{command: "list", words: []string{verb}}}
	}
	if nearest := names.Nearest(verb, commandNames(c)); targets == nil && nearest != "" {
		targets = []commandLine{{command: nearest}}
	}
	for _, t := range targets {
		g.lines = resolve(c.Root(), line.as(t.command, slices.Concat(t.words, rest)...).with(t.flags...))
		if slices.ContainsFunc(g.lines, commandLine.valid) {
			break
		}
	}
	if verb == "test" && len(rest) == 0 { // It may mean any of the three.
		g.lines = slices.Concat([]commandLine{line.as("run")}, g.lines, []commandLine{line.as("fuzz").with(flagArg{name: "runs", value: "100"})})
	}
	return g
}

// resolve returns the interpretations of a line whose command exists: the line itself, unless its words are
// misplaced.
func resolve(root *cobra.Command, line commandLine) []commandLine {
	c, _, err := root.Find([]string{line.command})
	if err != nil {
		return []commandLine{line}
	}
	if lines := slices.Concat(guessTopic(c, line).lines, guessWords(c, line).lines); lines != nil {
		return lines
	}
	if line.command == "list" && len(line.words) == 1 && isListing(line.words[0]) {
		return []commandLine{line}
	}
	if slices.ContainsFunc(line.words, func(w string) bool { return !acceptsWord(line.command, w) }) {
		return nil
	}
	return []commandLine{line}
}

// acceptsWord reports whether an argument can be meant for the command as it is.
func acceptsWord(command, word string) bool {
	switch command {
	case "lab":
		return slices.Contains(labs.Names(), word) || exists(word)
	case "schedule":
		return strings.ContainsAny(word, "([ ")
	case "report", "compare", "verify", "check":
		return word == "-" || exists(word)
	default:
		return false
	}
}

func isListing(kind string) bool {
	return slices.Contains(listingNames(), kind) || slices.Contains(listingNames(), kind+"s")
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// guessTopic interprets the arguments of lab, list and help.
func guessTopic(c *cobra.Command, line commandLine) (g guess) {
	topic := strings.Join(line.words, " ")
	switch {
	case topic == "":
	case c.Name() == "lab" && !slices.ContainsFunc(line.words, exists) && !slices.Contains(labs.Names(), topic):
		g.problem = fmt.Sprintf("lab %q: not found; simulate lab lists all labs", topic)
		found := labsAbout(topic)
		if name := input.Identifier(topic, labs.Names()); slices.Contains(labs.Names(), name) {
			found = []string{name}
		} else if name := names.Nearest(topic, labs.Names()); found == nil && name != "" {
			found = []string{name}
		} else if topic == "list" || topic == "all" {
			return guess{problem: g.problem, lines: []commandLine{line.as("lab")}}
		}
		for _, name := range found {
			g.lines = append(g.lines, line.as("lab", name))
		}
	case c.Name() == "list" && (topic == "labs" || topic == "lab"):
		g.lines = []commandLine{{command: "lab"}}
	case c.Name() == "list" && (topic == "studies" || topic == "study"):
		g.lines = []commandLine{{command: "list", words: []string{"experiments"}}}
	case (c.Name() == "list" || c.Name() == "help") && len(line.words) == 1 && !isListing(topic):
		g.lines = describing(topic)
	}
	return g
}

// describing returns the commands that describe what a word names.
func describing(word string) (lines []commandLine) {
	for _, m := range likelyMeanings(word) {
		kind := "metrics"
		if at := slices.IndexFunc(namedValues, func(v namedValue) bool { return v.flag == m.flag.name }); at >= 0 {
			kind = namedValues[at].listing
		}
		switch {
		case m.command == "lab":
			lines = append(lines, commandLine{command: "lab", words: []string{m.word}})
		case m.flag.name == "metric", slices.Contains(namesIn(kind), m.flag.value):
			lines = append(lines, commandLine{command: "list", words: []string{kind, m.flag.value}})
		}
	}
	return lines
}

// likelyMeanings returns the exact interpretations of a word or, if there are none, the approximate ones.
func likelyMeanings(word string) []meaning {
	if exact := meaningsOf(word, false); exact != nil {
		return exact
	}
	return meaningsOf(word, true)
}

// guessWords interprets arguments that the command does not take, such as the names of protocols.
func guessWords(c *cobra.Command, line commandLine) (g guess) {
	if slices.Contains([]string{"lab", "list", "help"}, c.Name()) {
		return g
	}
	if whole := strings.Join(line.words, " "); !c.HasParent() && isSchedule(whole) {
		line.words = []string{whole}
	}
	var kept, misplaced []string
	for i := 0; i < len(line.words); i++ {
		switch w := line.words[i]; {
		case slices.Contains([]string{"vs", "vs.", "versus", "and", "with", "on"}, strings.ToLower(w)) && !exists(w):
		case acceptsWord(c.Name(), w):
			kept = append(kept, w)
		case isSettingName(w) && i+1 < len(line.words):
			misplaced, i = append(misplaced, w+"="+line.words[i+1]), i+1
		default:
			misplaced = append(misplaced, w)
		}
	}
	if misplaced == nil || slices.ContainsFunc(misplaced, func(w string) bool { return isBool(w) || strings.HasPrefix(w, "-") }) {
		return g
	}
	var others []meaning
	for _, w := range misplaced[1:] {
		meanings := likelyMeanings(w)
		if meanings == nil {
			return g
		}
		others = append(others, meanings[0])
	}
	for _, m := range likelyMeanings(misplaced[0]) {
		if l, ok := placed(c, line.as(line.command, kept...), append([]meaning{m}, others...)); ok {
			g.lines = append(g.lines, l)
		}
	}
	switch word, exact := misplaced[0], meaningsOf(misplaced[0], false); {
	case kindAt(word) != nil: // wrongKindError describes it.
	case exact != nil && c.HasParent():
		g.problem = fmt.Sprintf("argument: %q is %s, not an argument of %s", word, exact[0].what, commandName(c))
	case exact != nil:
		g.problem = fmt.Sprintf("command: %q is %s, not a command", word, exact[0].what)
	case !c.HasParent():
		g.problem = fmt.Sprintf("command: %q is unknown", word)
		for _, name := range labsAbout(word) {
			if len(misplaced) == 1 && strings.Contains(name, strings.TrimSuffix(word, "s")) {
				g.lines = append(g.lines, line.as("lab", name))
			}
		}
	}
	return g
}

// placed returns the line with each meaning in its place. It stays with the command c if that has the flags, and
// otherwise becomes a run.
func placed(c *cobra.Command, line commandLine, meanings []meaning) (_ commandLine, ok bool) {
	var flags []flagArg
	var words []string
	command := ""
	for _, m := range meanings {
		if m.command != "" && m.command != cmp.Or(command, m.command) {
			return line, false
		}
		command = cmp.Or(m.command, command)
		if m.word != "" {
			words = append(words, m.word)
		}
		if m.flag.name != "" {
			flags = append(flags, m.flag)
		}
	}
	foreign := func(f flagArg) bool {
		return c.Flags().Lookup(f.name) == nil || f.name == "spec" && spec.Experiment(f.value) != nil && c.Name() != "nightly"
	}
	switch {
	case command != "":
		line = line.as(command, slices.Concat(line.words, words)...)
	case !c.HasParent(), slices.ContainsFunc(flags, foreign):
		if line.words != nil {
			return line, false
		}
		line.command = "run"
	}
	line = joinLists(line, flags)
	return line, line.command != "schedule" || line.words != nil || slices.ContainsFunc(line.flags, func(f flagArg) bool { return f.name == "file" })
}

// joinLists adds flags to the line. The values of a flag that takes a list of names become one list.
func joinLists(line commandLine, flags []flagArg) commandLine {
	line.flags = slices.Clone(line.flags)
	for _, f := range flags {
		at := slices.IndexFunc(line.flags, func(other flagArg) bool { return other.name == f.name })
		if at >= 0 && slices.Contains([]string{"protocol", "workload", "distribution", "commit"}, f.name) {
			line.flags[at].value += "," + f.value
		} else {
			line.flags = append(line.flags, f)
		}
	}
	return line
}

// guessOwner interprets flags of run that were given to a command that reads results.
func guessOwner(c *cobra.Command, line commandLine) (g guess) {
	if c.Name() != "report" && c.Name() != "compare" || !slices.ContainsFunc(line.flags, func(f flagArg) bool { return c.Flags().Lookup(f.name) == nil }) {
		return g
	}
	if line.words == nil {
		return guess{lines: []commandLine{line.as("run")}}
	}
	if c.Name() != "report" || slices.Contains(line.words, "-") || !line.as("run").valid() {
		return g
	}
	if results, err := readResults(&environment{err: io.Discard}, line.words[0]); err == nil {
		if arguments := storedSweep(line.words, results); arguments != "" {
			g.command = "simulate run " + arguments + " " + shell.Join(line.as("").args()...)
		}
	}
	return g
}

var (
	numberList     = regexp.MustCompile(`^(.*?)([\d.]+(?:,[\d.]+)+)(.*)$`)
	decimalComma   = regexp.MustCompile(`(\d+),(\d+)`)
	thousandsComma = regexp.MustCompile(`,(\d{3})\b`)
)

// guessValues interprets the value of a flag: the topic of a metric, or numbers with commas.
func guessValues(_ *cobra.Command, line commandLine) (g guess) {
	for i, f := range line.flags {
		if name := metricIn(f); name != "" && !isMetric(name) {
			for _, meant := range reports.KnownMetrics().Meant(name) {
				g.lines = append(g.lines, line.withValue(i, strings.Replace(f.value, name, meant, 1)))
			}
			g.problem = fmt.Sprintf("%s: %q is not a metric; simulate list metrics lists them", f.name, name)
			return g
		}
	}
	for i, f := range line.flags {
		if m := numberList.FindStringSubmatch(f.value); m != nil && !strings.HasPrefix(m[2], "0,") {
			before, numbers, after := m[1], strings.Split(m[2], ","), m[3]
			isList := quantity.LooksLikeList(numbers, after)
			if isSettingName(f.name) && (isList || !thousandsComma.MatchString(m[2])) {
				g.lines = append(g.lines, withEach(line, i, before, numbers, after))
			}
			if isList {
				continue
			}
		}
		if thousandsComma.MatchString(f.value) && !strings.HasPrefix(f.value, "0,") {
			g.lines = append(g.lines, line.withValue(i, thousandsComma.ReplaceAllString(f.value, "$1")))
		} else if decimalComma.MatchString(f.value) {
			g.lines = append(g.lines, line.withValue(i, decimalComma.ReplaceAllString(f.value, "$1.$2")))
		}
	}
	if g.lines != nil && line.valid() { // The error has another cause.
		return guess{}
	}
	return g
}

// withEach returns the line in which flag i has a whole value for each number, as in 10ms,20ms for 10,20ms.
func withEach(line commandLine, i int, before string, numbers []string, after string) commandLine {
	if before == "" {
		return line.withValue(i, strings.Join(numbers, after+",")+after)
	}
	// A comma would not separate values such as fault plans, so the flag is repeated.
	var flags []flagArg
	for _, n := range numbers {
		flags = append(flags, flagArg{name: line.flags[i].name, value: before + n + after})
	}
	line.flags = slices.Concat(line.flags[:i], flags, line.flags[i+1:])
	return line
}

// noteOtherReadings prints the commands in which the commas of an accepted list of numbers are part of one number.
func noteOtherReadings(env *environment, c *cobra.Command, ambiguities []quantity.Ambiguity) {
	if ambiguities == nil {
		return
	}
	typed := splitCommandLine(c, env.args)
	lines := []commandLine{typed}
	for i, f := range typed.flags {
		at := slices.IndexFunc(ambiguities, func(a quantity.Ambiguity) bool { return f.value == a.Text || strings.HasSuffix(f.value, "="+a.Text) })
		if at < 0 {
			continue
		}
		var next []commandLine
		for _, l := range lines {
			for _, other := range ambiguities[at].Others {
				next = append(next, l.withValue(i, strings.TrimSuffix(f.value, ambiguities[at].Text)+other))
			}
		}
		lines = next[:min(len(next), 4)]
	}
	if commands := listCommands(env, typed, lines); commands != "" {
		env.notef("if the comma is part of a number, use:%s", commands)
	}
}
