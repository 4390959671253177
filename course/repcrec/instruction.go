package repcrec

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto/schedule"
)

type verb string

const (
	begin       verb = "begin"
	beginRO     verb = "beginRO"
	read        verb = "R"
	write       verb = "W"
	end         verb = "end"
	failSite    verb = "fail"
	recoverSite verb = "recover"
	dump        verb = "dump"
	queryState  verb = "querystate"
)

// An instruction is one call in a test. Arguments that it does not have are zero.
type instruction struct {
	line     int
	number   int    // its position in the test, from 1
	written  string // its text in the file
	verb     verb
	txn      string
	variable int
	site     int
	value    int64
}

func (in instruction) begins() bool { return in.verb == begin || in.verb == beginRO }

func (in instruction) String() string {
	var args []string
	if in.txn != "" {
		args = append(args, in.txn)
	}
	if in.variable != 0 {
		args = append(args, variableName(in.variable))
	}
	if in.site != 0 {
		args = append(args, strconv.Itoa(in.site))
	}
	if in.verb == write {
		args = append(args, strconv.FormatInt(in.value, 10))
	}
	return string(in.verb) + "(" + strings.Join(args, ",") + ")"
}

// forms has an example of every form of instruction. Its arguments define the form's argument types.
var forms = []struct {
	verb verb
	args []string
}{
	{begin, []string{"T1"}},
	{beginRO, []string{"T1"}},
	{read, []string{"T1", "x4"}},
	{write, []string{"T1", "x4", "44"}},
	{end, []string{"T1"}},
	{failSite, []string{"3"}},
	{recoverSite, []string{"3"}},
	{dump, nil},
	{dump, []string{"3"}},
	{dump, []string{"x4"}},
	{queryState, nil},
}

var txnPattern = regexp.MustCompile(`^\w{1,20}$`)

// parseInstruction parses name(arguments). Spaces separate arguments too, because the course's own
// sample tests have W(T2 x2, 302).
func parseInstruction(line int, name, arguments string) (instruction, error) {
	args := strings.Fields(strings.ReplaceAll(arguments, ",", " "))
	var wanted []string
	var invalid error
	for _, form := range forms {
		if !strings.EqualFold(name, string(form.verb)) {
			continue
		}
		wanted = append(wanted, fmt.Sprintf("%s(%s)", form.verb, strings.Join(form.args, ",")))
		if len(args) != len(form.args) {
			continue
		}
		in := instruction{line: line, verb: form.verb}
		if invalid = in.setArguments(form.args, args); invalid == nil {
			return in, nil
		}
	}
	switch {
	case wanted == nil:
		invalid = fmt.Errorf("unknown instruction %.20q: want begin, beginRO, R, W, end, fail, recover, dump or querystate", name)
	case strings.EqualFold(name, string(dump)):
		invalid = fmt.Errorf("dump: %.40q is not allowed: want nothing, a site from 1 to %d or a variable from x1 to x%d", arguments, numSites, numVariables)
	case invalid == nil:
		invalid = fmt.Errorf("%s: wrong number of arguments in %.40q: want the form %s", name, arguments, wanted[0])
	}
	return instruction{}, invalid
}

func (in *instruction) setArguments(examples, args []string) error {
	for i, arg := range args {
		var err error
		switch examples[i] {
		case "T1":
			if in.txn = strings.ToUpper(arg); !txnPattern.MatchString(arg) {
				return fmt.Errorf("transaction: %.40q is not allowed: want a name such as T1", arg)
			}
		case "x4":
			index, ok := strings.CutPrefix(strings.ToLower(arg), "x")
			if in.variable, err = strconv.Atoi(index); !ok || err != nil || in.variable < 1 || in.variable > numVariables {
				return fmt.Errorf("variable: %.40q is not allowed: want x1 to x%d", arg, numVariables)
			}
		case "3":
			if in.site, err = strconv.Atoi(arg); err != nil || in.site < 1 || in.site > numSites {
				return fmt.Errorf("site: %.40q is not allowed: want 1 to %d", arg, numSites)
			}
		default:
			if in.value, err = strconv.ParseInt(arg, 10, 64); err != nil {
				return fmt.Errorf("value: %.40q is not allowed: want a 64-bit integer", arg)
			}
		}
	}
	return nil
}

// op returns the instruction in the form of a trace.
func (in instruction) op() trace.Op {
	op := trace.Op{Text: in.String(), Line: in.line, Written: in.written}
	switch in.verb {
	case begin, beginRO:
		op.Action = trace.Begin
	case read:
		op.Action = trace.Read
	case write:
		op.Action = trace.Write
	case end:
		op.Action = trace.Commit
	default:
		op.Action = trace.Action(in.verb)
	}
	if in.variable != 0 {
		op.Items = []schedule.Item{schedule.Item(variableName(in.variable))}
	}
	return op
}
