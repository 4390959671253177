package cli

import (
	"fmt"
	"io"
	"reflect"
	"regexp"
	"strings"

	"interleave/internal/course"
	"interleave/internal/course/render"
	"interleave/internal/course/run/exercise"
	"interleave/internal/course/schedule"
	"interleave/internal/course/trace"
)

var (
	// unencodedConstant matches a value of an enumeration that never occurs in the JSON of a trace.
	unencodedConstant = regexp.MustCompile("<br>`[a-z-]+`: only in [^<|]*[^<| ]")
	// ownEnumeration matches the row of a field whose comment lists its values, because the constants of its type have
	// other uses too. The group is the row without those constants.
	ownEnumeration = regexp.MustCompile("(?m)^(\\| `(?:first_committer|scope)` [^<\n]*)<br>.*")
)

// scheduleFieldReference writes the objects of simulate schedule --format json, except those of SQL sessions.
func (s source) scheduleFieldReference(w io.Writer) {
	// An object has a section of its own if it is a root, is embedded or occurs at many paths.
	sections := []struct {
		typ             reflect.Type
		heading, prefix string
	}{
		{reflect.TypeOf(render.JSON(&course.Answer{Classification: &schedule.Classification{}})), "Top-level fields", ""},
		{reflect.TypeFor[schedule.Classification](), "Classification", ""},
		{reflect.TypeFor[schedule.Orders](), "Serial orders", ""},
		{reflect.TypeFor[schedule.Step](), "Positions", ""},
		{reflect.TypeFor[trace.Step](), "Steps", ""},
		{reflect.TypeFor[trace.Effect](), "Effects", ""},
		{reflect.TypeFor[trace.Reason](), "Reasons", "reason."},
		{reflect.TypeFor[trace.State](), "States", "state."},
		{reflect.TypeFor[schedule.WaitsFor](), "Waits-for graphs", "waits_for."},
		{reflect.TypeFor[schedule.ItemValue](), "Values", ""},
		{reflect.TypeFor[trace.Value](), "Written values", ""},
		{reflect.TypeFor[trace.Stamp](), "Stamps", ""},
		{reflect.TypeFor[schedule.TimestampTrace](), "Textbook decisions", "runs.textbook."},
		{reflect.TypeFor[exercise.Answer](), "Exercises", "exercise."},
		{reflect.TypeFor[exercise.Verdict](), "Properties", ""},
	}
	o := jsonObjects{s, map[reflect.Type]string{}}
	for _, section := range sections {
		o.headings[section.typ] = section.heading
	}
	var all strings.Builder
	for _, section := range sections {
		o.write(&all, section.typ, "## "+section.heading, section.prefix)
	}
	text := unencodedConstant.ReplaceAllString(all.String(), "")
	fmt.Fprint(w, ownEnumeration.ReplaceAllString(text, "$1 |"))

	var classes [][]string
	for _, f := range schedule.Classify(&schedule.Schedule{}, schedule.Options{}).Findings {
		classes = append(classes, []string{markdownCode(f.Class.String()), f.Class.Title()})
	}
	fmt.Fprint(w, "\n## Names of classes\n")
	table(w, "Name in `findings`, Class", classes)
}
