package cli

// The files reference*_test.go generate the parts of docs/reference whose facts are in the code. This one fills the
// pages and writes Markdown, referencesource_test.go reads comments and constants, and each of the others generates
// one kind of content.

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports/render/prose"
	"interleave/sim/spec"
)

// generatedPart matches a generated part of a page. The groups are its opening comment, its name and its end.
var generatedPart = regexp.MustCompile(`(?s)(<!-- Generated \(([a-z -]+)\): [^\n]*-->\n).*?(<!-- End of the generated part -->|\z)`)

// TestReference generates the reference from the registries, the constants and their comments.
func TestReference(t *testing.T) {
	src := source{t}
	generators := map[string]func(io.Writer){
		"commands": commandReference, "settings": settingReference, "protocols": protocolReference,
		"workloads": workloadOverview, "workload parameters": workloadParameters, "studies": src.studyReference,
		"experiment fields": src.experimentFieldReference,
		"metrics":           src.metricReference, "counters": src.counterReference, "abort reasons": src.reasonReference,
		"checks": src.checkReference, "verdicts": src.verdictReference, "real-time order": realTimeReference,
		"fields": src.fieldReference, "notes": src.noteReference, "columns": src.columnReference, "wide columns": wideReference,
		"limits": src.limitReference, "schedule fields": src.scheduleFieldReference,
	}
	for _, page := range manualPages(t) {
		expectPage(t, page, generatedPart.ReplaceAllStringFunc(readPage(t, page), func(part string) string {
			m := generatedPart.FindStringSubmatch(part)
			generate := generators[m[2]]
			if generate == nil {
				t.Fatalf("%s: the generated part %q is unknown or repeated", page, m[2])
			}
			delete(generators, m[2])
			var text strings.Builder
			generate(&text)
			if m[3] != "" {
				text.WriteString("\n")
			}
			return m[1] + text.String() + m[3]
		}))
	}
	for name := range generators { // order: each is reported alone
		t.Errorf("no page has the generated part %q", name)
	}
}

func markdownCode(s string) string {
	if s == "" {
		return ""
	}
	return "`" + s + "`"
}

func codeList(words []string) string { return markdownCode(strings.Join(words, "`, `")) }

// literal matches the parts of a help text or a comment that are not prose: code spans, pages of the manual, quoted
// values, flags with the word after them, lists, and names with underscores. Its last alternative is the characters that
// Markdown would interpret.
var literal = regexp.MustCompile("`[^`]*`" + `|docs/reference/[a-z-]+\.md|"[^"]+"|\B'[^']+'\B|\B--[a-z][a-z-]*(?:=\w+| [a-z][a-z0-9-]*\b| [A-Z]{2,}\b| \d+\.\.\d+)?|` +
	`simulate (?:list [a-z]+|run|check|compare|nightly|serve|verify)\b|\b[\w.]+_\w+(?:\.[a-z]+)?\b|[<*]`)

// markdown converts a help text or a comment to one line of Markdown.
func markdown(text string) string {
	text = literal.ReplaceAllStringFunc(oneLine(text), func(s string) string {
		if page, ok := strings.CutPrefix(s, "docs/reference/"); ok {
			return fmt.Sprintf("[%s](%[1]s)", page)
		}
		if len(s) == 1 {
			return `\` + s
		}
		if flag, word, ok := strings.Cut(s, " "); ok && s[0] == '-' && !isValueOf(flag[2:], word) {
			return markdownCode(flag) + " " + word
		}
		if strings.ContainsAny(s[:1], "`\"'") {
			s = s[1 : len(s)-1]
		}
		return markdownCode(s)
	})
	return strings.ReplaceAll(text, "` `", " ") // A command and its flags form one code span.
}

// isValueOf reports whether the word that follows a flag in a text is its value. A placeholder or a range always is.
func isValueOf(flag, word string) bool {
	return word == strings.ToUpper(word) ||
		slices.Contains([]string{"clients peak", "fault none", "format table", "format json", "format csv-wide", "spec hot-row", "spec cmsc624"}, flag+" "+word) ||
		slices.ContainsFunc(spec.Fields(), func(f spec.Field) bool {
			return f.Name == flag && f.Choices != nil && slices.Contains(f.Choices(), word)
		})
}

// sentence is like markdown, and makes the text a sentence. It does not capitalize a name such as p99.
func sentence(text string) string {
	text = strings.TrimSuffix(markdown(text), ".") + "."
	if first, _, _ := strings.Cut(text, " "); strings.ContainsAny(first, "0123456789=") {
		return text
	}
	return prose.Capitalized(text)
}

// paragraph writes a paragraph of Markdown, in lines of at most 120 columns.
func paragraph(w io.Writer, text string) {
	fmt.Fprintf(w, "\n%s\n", strings.Join(layout.Hang("", text, 120), "\n"))
}

// table writes a Markdown table. It omits the columns that are empty in every row, and a table without rows.
func table(w io.Writer, heads string, rows [][]string) {
	if len(rows) == 0 {
		return
	}
	names := strings.Split(heads, ", ")
	fmt.Fprintln(w)
	for _, row := range append([][]string{names, slices.Repeat([]string{"---"}, len(names))}, rows...) {
		for i, cell := range row {
			if slices.ContainsFunc(rows, func(r []string) bool { return r[i] != "" }) {
				fmt.Fprintf(w, "| %s ", strings.ReplaceAll(cell, "|", `\|`))
			}
		}
		fmt.Fprintln(w, "|")
	}
}
