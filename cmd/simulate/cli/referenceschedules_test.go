package cli

import (
	"fmt"
	"io"
	"reflect"

	"interleave/course"
	"interleave/course/exercise"
	"interleave/course/render"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto/schedule"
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
	for _, section := range sections {
		o.write(w, section.typ, "## "+section.heading, section.prefix)
	}
	var classes [][]string
	for _, f := range schedule.Classify(&schedule.Schedule{}, schedule.Options{}).Findings {
		classes = append(classes, []string{markdownCode(f.Class.String()), f.Class.Title()})
	}
	fmt.Fprint(w, "\n## Names of classes\n")
	table(w, "Name in `findings`, Class", classes)
}
