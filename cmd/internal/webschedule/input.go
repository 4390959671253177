package webschedule

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/course"
	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/protofile"
	"interleave/internal/base/shell"
	"interleave/txnproto"
)

// input presents a course.Input of one kind.
type input interface {
	// kind completes "cannot run".
	kind() string
	// protocols returns those that are allowed. favourites returns the ones to compare first, beginning with the default.
	protocols() []string
	favourites() []string
	// params returns the parameters that apply under a protocol.
	params(protocol string) []txnproto.Param
	canRetry(protocol string) bool
	run(settings) (*Result, error)
}

// settings are the choices of a request that apply to its input.
type settings struct {
	protocol string
	params   map[string]string
	retry    bool
	states   bool // keep the state at each step, which a comparison does not need
}

func (s settings) options() course.Options {
	return course.Options{Params: s.params, Retry: s.retry, Explain: s.states, State: s.states}
}

// document is an input with the text from which it was read.
type document struct {
	input
	text    string
	reading course.Reading
}

// sqlKeyword tells SQL from the start of a textbook schedule, such as begin(T1), which must not load the SQL engine
// while it is being typed.
var sqlKeyword = lazyregexp.New(`(?i)\b(?:select|create|insert|update|delete|values|show|pragma)\b`)

func read(r Request) (*document, error) {
	hints := course.Hints{NeedsTextbook: r.Retry || len(r.Params) > 0}
	if r.Protocol != "" {
		hints.Protocols = []string{r.Protocol}
	}
	d := &document{text: r.Text, reading: course.Detect(r.Text, hints)}
	if d.reading.Kind == course.Sessions && !sqlKeyword().MatchString(r.Text) {
		return nil, errors.New("nothing reads or writes yet: add an operation such as r1(x), or a statement such as A: select 1")
	}
	switch in, err := course.Read("schedule", r.Text, d.reading.Kind); {
	case errors.Is(err, course.ErrNoOperations):
		return nil, errors.New("the schedule has no operations: type some, such as r1(x) w2(x) c1 c2, or choose an example")
	case err != nil:
		return nil, err
	case in.Schedule != nil:
		d.input = newScheduleInput(r.Text, in)
	case in.Exercise != nil:
		d.input = &exerciseInput{in, r.Text}
	case in.Tests != nil:
		d.input = &repCRecInput{in, r.Text}
	default:
		d.input = newSessionsInput(r.Text, in)
	}
	return d, nil
}

// maxCells bounds the steps times the lanes of a run, because each step has the state of every lane. A schedule has
// lower limits of its own.
const maxCells = 50_000

func checkSize(steps, lanes int) error {
	if steps*lanes > maxCells {
		return fmt.Errorf("%d steps of %d transactions are too many for this page: want a product of at most %d, or use simulate schedule", steps, lanes, maxCells)
	}
	return nil
}

// command returns the equivalent command. An input that has no runs takes no flags.
func (d *document) command(s settings, hasRuns bool) string {
	var flags []string
	if hasRuns {
		flags = append(flags, "--protocol", protofile.GivenPaths(s.protocol))
		for _, name := range slices.Sorted(maps.Keys(s.params)) {
			flags = append(flags, "--param", name+"="+s.params[name])
		}
		if s.retry {
			flags = append(flags, "--retry")
		}
		if d.reading.Ambiguous && d.reading.Kind == course.Textbook {
			flags = append(flags, "--rules", string(course.TextbookRules))
		}
		flags = append(flags, "--explain")
	}
	// A long text would hide the flags that follow it, and one that begins with a comment would be taken for a flag.
	if strings.Contains(d.text, "\n") || strings.HasPrefix(d.text, "-") {
		return "simulate schedule " + shell.Portable(append(flags, "--", d.text)...)
	}
	return "simulate schedule " + shell.Portable(slices.Insert(flags, 0, d.text)...)
}
