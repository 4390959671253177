package cli

import (
	"encoding"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"interleave/reports/analysis/settings"
	"interleave/reports/finding"
	"interleave/reports/render/export"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

// jsonObjects writes a section for each kind of object in a result file. A section is named after the first path at
// which its object occurs.
type jsonObjects struct {
	source
	headings map[reflect.Type]string
}

// fieldsWithOwnValues take only some constants of their types, and their comments say which.
var fieldsWithOwnValues = []string{"trace.Reason.FirstCommitter", "trace.LockQueue.Scope"}

func (s source) fieldReference(w io.Writer) {
	o := jsonObjects{s, map[reflect.Type]string{}}
	o.headings[reflect.TypeFor[result.Result]()] = "Result"
	o.headings[reflect.TypeFor[result.Interval]()] = "Confidence interval"
	o.headings[reflect.TypeFor[result.Class]()] = "`classes`"
	o.write(w, reflect.TypeFor[result.File](), "## The file", "")
	fmt.Fprint(w, "\n### Confidence interval\n")
	mean, half := s.named("reports/result/confidence.go", "Mean")[0], s.named("reports/result/confidence.go", "Half")[0]
	table(w, "Field, Type, Description", [][]string{{"`mean`", "number", s.describe(mean)}, {"`half_width`", "number", s.describe(half)}})
	o.write(w, reflect.TypeFor[result.Result](), "## Result", "")
}

// write writes the section of a type, followed by those of the objects that first occur in it. prefix is its path.
func (o jsonObjects) write(w io.Writer, typ reflect.Type, heading, prefix string) {
	fmt.Fprintf(w, "\n%s\n", heading)
	if typ == reflect.TypeFor[result.Breakdown]() {
		var names []string
		for p := range wire.NumParts {
			names = append(names, p.String()+"_ns")
		}
		paragraph(w, "The [components of latency](metrics.md#components-of-latency) sum to `latency.sum_ns`: "+codeList(names)+".")
		return
	}
	var rows [][]string
	var nested strings.Builder
	metrics := map[string][]string{} // by JSON type
	comments := o.fieldComments(typ)
	for _, f := range ownFields(typ) {
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		if f.Anonymous {
			paragraph(w, "An entry has all the fields of "+o.link(f.Type)+", and these:")
		}
		if name == "" || name == "-" {
			continue
		}
		kind, element := jsonType(f.Type)
		optional := ""
		if options != "" {
			optional = ", optional"
		}
		if typ == reflect.TypeFor[result.Result]() && (kind == "integer" || kind == "number") {
			metrics[kind+optional] = append(metrics[kind+optional], name)
			continue
		}
		if kind == "object" || kind == "list of objects" {
			if heading := markdownCode(prefix + name); o.headings[element] == "" || o.headings[element] == heading {
				o.headings[element] = heading
				o.write(&nested, element, "### "+heading, prefix+name+".")
			}
			kind = strings.TrimSuffix(strings.TrimSuffix(kind, "object"), "objects") + o.link(element)
		}
		description := o.describe(comments[f.Name])
		if !slices.Contains(fieldsWithOwnValues, typ.String()+"."+f.Name) {
			description += o.enumeration(element)
		}
		rows = append(rows, []string{markdownCode(name), kind + optional, description})
	}
	table(w, "Field, Type, Description", rows)
	if len(metrics) > 0 {
		paragraph(w, "The other fields are [metrics](metrics.md#definitions), with `_ns` appended to the names of times.")
		var byType [][]string
		for _, kind := range slices.Sorted(maps.Keys(metrics)) {
			byType = append(byType, []string{kind, codeList(metrics[kind])})
		}
		table(w, "Type, Fields", byType)
	}
	fmt.Fprint(w, nested.String())
}

// ownFields returns the fields of a struct, and in place of each embedded struct without a section, the fields of that one.
func ownFields(typ reflect.Type) (all []reflect.StructField) {
	for f := range typ.Fields() {
		if f.Anonymous && (!f.IsExported() || f.Type == reflect.TypeFor[settings.Request]()) {
			all = append(all, ownFields(f.Type)...)
		} else {
			all = append(all, f)
		}
	}
	return all
}

func (o jsonObjects) link(typ reflect.Type) string {
	return fmt.Sprintf("[%s](#%s)", o.headings[typ], anchors("# " + o.headings[typ])[0])
}

// filesOf returns the pattern of the files of the package that declares a type.
func filesOf(typ reflect.Type) string {
	return strings.TrimPrefix(typ.PkgPath(), "interleave/") + "/*.go"
}

// fieldComments returns the fields of a struct by Go name. Those of a run have the texts of simulate list fields.
func (s source) fieldComments(typ reflect.Type) map[string]declaration {
	fields := map[string]declaration{}
	if typ == reflect.TypeFor[result.Result]() {
		for i, f := range result.Fields() {
			name := ownFields(typ)[i].Name
			fields[name] = declaration{owner: typ.Name(), name: name, comment: f.Help}
		}
		return fields
	}
	if typ == reflect.TypeFor[settings.Record]() {
		fields = s.fieldComments(reflect.TypeFor[settings.Request]())
	}
	for _, d := range s.ofType(filesOf(typ), typ.Name()) {
		fields[d.name] = d
	}
	return fields
}

// enumeration lists the constants of a string type, each on its own line of a table cell. A comment that
// begins with "only in" marks a constant that the documented JSON never has.
func (s source) enumeration(typ reflect.Type) (text string) {
	if typ == reflect.TypeFor[result.Verdict]() {
		return " See [Verdicts](checks.md#verdicts)."
	}
	if typ == reflect.TypeFor[note.Kind]() {
		return " See [Kinds of finding](result-json.md#kinds-of-finding)."
	}
	if typ.Kind() != reflect.String || typ.PkgPath() == "" {
		return ""
	}
	for _, d := range s.ofType(filesOf(typ), typ.Name()) {
		if value := stringValue(d.value); value != "" && !strings.HasPrefix(d.comment, "only in ") {
			text += strings.TrimSuffix("<br>"+markdownCode(value)+": "+markdown(d.comment), ": ")
		}
	}
	return text
}

// jsonType names the JSON type of a Go type. It also returns the type behind any pointers and lists.
func jsonType(typ reflect.Type) (kind string, element reflect.Type) {
	switch k := typ.Kind(); {
	case typ == reflect.TypeFor[json.RawMessage]() || k == reflect.Map:
		return "map", typ
	case k == reflect.Struct || typ == reflect.TypeFor[result.Breakdown]():
		return "object", typ
	case k == reflect.Pointer:
		return jsonType(typ.Elem())
	case k == reflect.Slice || k == reflect.Array:
		kind, element = jsonType(typ.Elem())
		if inner, nested := strings.CutPrefix(kind, "list of "); nested {
			return "list of lists of " + inner, element
		}
		return "list of " + kind + "s", element
	case k == reflect.String || typ.Implements(reflect.TypeFor[encoding.TextMarshaler]()):
		return "string", typ
	case k == reflect.Bool:
		return "boolean", typ
	case k == reflect.Float64:
		return "number", typ
	}
	return "integer", typ
}

// sampleArgs are arguments that can be recognized in the text of a note, where argumentIn matches them. Each group of
// that expression is named after its argument.
var (
	sampleArgs = note.Args{
		Protocol: "PROTOCOL", Setting: "SETTING", Value: "VALUE", Subject: "SUBJECT", Detail: "DETAIL",
		Count: 701, Total: 702, Share: 0.73, Duration: 704 * time.Millisecond, Limit: 705 * time.Millisecond,
		Changes: note.Changes{}.Set("ADVICE", "X"),
	}
	argumentIn = regexp.MustCompile(`(?P<protocol>PROTOCOL)|(?P<setting>--SETTING)|(?P<value>VALUE)|(?P<subject>SUBJECT)|(?P<detail>DETAIL)|` +
		`(?P<count>701)|(?P<total>702)|(?P<share>73(?:\.0)?%)|(?P<duration_ns>704 ?ms)|(?P<limit_ns>705 ?ms)|(?P<advice>--ADVICE X)`)
)

func (s source) noteReference(w io.Writer) {
	remarks := map[string]string{}
	for _, d := range s.named("reports/finding/table.go", `[A-Z]\w+`) {
		if predicate, ok := strings.CutPrefix(d.doc, d.name+" "); ok && d.owner == "" {
			remarks[stringValue(d.value)] = sentence("It " + predicate)
		}
	}
	var rows [][]string
	for _, kind := range finding.Kinds() {
		var n note.Note
		var forms []string
		if finding.HasCaveats(kind) {
			forms = append(forms, "caveat")
		}
		if finding.HasNotes(kind) {
			n = finding.Note(kind, sampleArgs)
			forms = append(forms, "note")
		}
		if n.Category == "" { // Only the notes on runs are stored with their arguments.
			n.Text = ""
		}
		var arguments []string
		for _, match := range argumentIn.FindAllStringSubmatch(n.Text, -1) {
			name := argumentIn.SubexpNames()[1+slices.Index(match[1:], match[0])]
			if !slices.Contains(arguments, name) {
				arguments = append(arguments, name)
			}
		}
		rows = append(rows, []string{markdownCode(string(kind)), strings.Join(forms, ", "), string(n.Category), codeList(arguments), remarks[string(kind)]})
	}
	slices.SortFunc(rows, slices.Compare)
	table(w, "Kind, Form, Category, Arguments, Remark", rows)
}

func (s source) columnReference(w io.Writer) {
	table(w, "Column, Content", s.values(s.named("reports/render/export/csv.go", `column[A-Z]\w+`)))
	table(w, "Kind of row, Content", s.values(s.named("reports/render/export/csv.go", `row[A-Z]\w+`)))
}

func wideReference(w io.Writer) {
	var header strings.Builder
	_ = export.WriteWideCSV(&header, nil) // A strings.Builder does not fail.
	paragraph(w, codeList(strings.Split(strings.TrimSuffix(header.String(), ",outcome\n"), ","))+".")
}
