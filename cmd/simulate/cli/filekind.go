package cli

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/course/labs"
	"interleave/internal/base/input"
	"interleave/internal/base/shell"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
	"interleave/sim/spec/testbed"
)

// fileKind is a kind of file or directory that Interleave reads or writes, or that users may pass to it
// by mistake.
type fileKind struct {
	what string
	use  string // advice on how to use the file, in which PATH stands for its name
}

var (
	resultsFile  = &fileKind{"a JSON result of simulate run", "read it with simulate report PATH or simulate compare"}
	tuningFile   = &fileKind{"a JSON result of simulate tune", "read it with simulate report PATH"}
	analysisFile = &fileKind{"a JSON result of simulate sensitivity", "read it with simulate report PATH"}
	historyFile  = &fileKind{"a transaction history", "read it with simulate check PATH"}
	specFile     = &fileKind{"a spec file", "run it with simulate run --spec PATH"}
	headerFile   = &fileKind{"a C header", "if it is the config.h of DBx1000 or Deneva, run it with simulate run --spec PATH"}
	xmlFile      = &fileKind{"an XML file", "if it is a BenchBase configuration, run it with simulate run --spec PATH"}
	sqlFile      = &fileKind{"a SQL file", "run it with simulate run --sql PATH or simulate schedule --file PATH"}
	linkFile     = &fileKind{"a file with a web UI link", "use simulate run --link PATH"}
	labFile      = &fileKind{"the definition of a lab", "pass its directory to simulate lab"}
	nightlyFile  = &fileKind{"the history of a nightly job", "pass its directory to simulate nightly --dir"}
	sumsFile     = &fileKind{"the checksums of an --out directory", "pass its directory to simulate verify"}
	csvFile      = &fileKind{"a CSV export", "read it with a spreadsheet, R or pandas, or with simulate calibrate PATH if its format is csv-wide"}
	htmlFile     = &fileKind{"an HTML report", "open it in a browser"}
	figureFile   = &fileKind{"a figure in SVG or PDF", "no command reads it, but a browser shows it"}
	traceFile    = &fileKind{"an event trace", "open it in Perfetto"}
	schemaFile   = &fileKind{"the JSON Schema of spec files", "no command reads it, but an editor does"}
	labOutput    = &fileKind{"JSON output of simulate lab", "no command reads it"}
	calibration  = &fileKind{"a JSON result of simulate calibrate", "read it with simulate report PATH"}
	partOutput   = &fileKind{"the JSON output of one part of a search", "it has no results: repeat the command without --part"}
	requestFile  = &fileKind{"the request of a search", "pass its directory to simulate report or simulate verify"}
	scheduleJSON = &fileKind{"JSON output of simulate schedule", "no command reads it"}
	sweepDir     = &fileKind{"an --out directory of simulate run", "read it with simulate report PATH, simulate verify PATH or simulate compare"}
	measuredDir  = &fileKind{"an --out directory of simulate measure", sweepDir.use}
	searchDir    = &fileKind{"an --out directory of a search, such as simulate tune --out writes", "read it with simulate report PATH or simulate verify PATH"}
	nightlyDir   = &fileKind{"the directory of a nightly job", "use it with simulate nightly --dir PATH"}
	labDir       = &fileKind{"a lab", "run it with simulate lab PATH"}
	elleEDN      = &fileKind{"a Jepsen or Elle history in EDN", foreignHistory}
	elleJSON     = &fileKind{"a Jepsen or Elle history in JSON", foreignHistory}
	plumeText    = &fileKind{"a history in the text format of PolySI and Plume", foreignHistory}
)

const foreignHistory = "that format is not supported: docs/reference/output.md describes the one to convert it to"

// fileInput lists the kinds of file that an argument or a flag accepts.
type fileInput struct {
	want  string
	kinds []*fileKind
}

var (
	specInput    = fileInput{"a spec file", []*fileKind{specFile, headerFile, xmlFile}}
	sqlInput     = fileInput{"a SQL file", []*fileKind{sqlFile}}
	resultsInput = fileInput{"JSON results of simulate run, or an --out directory", []*fileKind{resultsFile, sweepDir, measuredDir, searchDir}}
	noInput      = fileInput{want: "no argument"}
)

// fileInputs is keyed by the command's name for arguments, and by --flag for flags. An entry is
// optional: it only improves the error message for a file of the wrong kind.
var fileInputs = map[string]fileInput{
	"simulate": {want: "a command"}, "run": noInput, "tune": noInput, "sensitivity": noInput, "nightly": noInput, "fuzz": noInput,
	"report":    {"JSON results, or an --out directory", append(slices.Clip(resultsInput.kinds), tuningFile, analysisFile, calibration)},
	"compare":   resultsInput,
	"check":     {"a history written by simulate run --history", []*fileKind{historyFile}},
	"verify":    resultsInput,
	"lab":       {"the name or the directory of a lab", []*fileKind{labDir}},
	"calibrate": {"a table of measurements", []*fileKind{csvFile}},
	"schedule":  {want: "a schedule"},
	"--spec":    specInput, "--speed": specInput, "--sql": sqlInput, "--schema": sqlInput,
	"--file":      {"a schedule or SQL sessions", []*fileKind{sqlFile}},
	"--ycsb-file": {"a YCSB property file", []*fileKind{specFile}}, // A property file can look like YAML.
	"--link":      {"a URL, or a file that has one", []*fileKind{linkFile}},
}

// wrongKindError returns an error for the first input of c that is a known kind of file, but not one
// that c accepts there. It returns nil if there is none. Kinds are guessed from the beginning of a
// file, so this function only explains why a command has failed, and never makes it fail. stdin is
// the beginning of what c has read from standard input.
func wrongKindError(c *cobra.Command, stdin []byte) error {
	check := func(name, path string) error {
		in, isFile := fileInputs[name]
		builtIn := name == "--spec" && spec.Experiment(path) != nil || name == "lab" && slices.Contains(labs.Names(), path)
		if !isFile || builtIn {
			return nil
		}
		kind, shown := kindOfText(stdin), "standard input"
		if path != "-" {
			kind, shown = kindAt(path), path
		}
		if kind == nil || slices.Contains(in.kinds, kind) {
			return nil
		}
		subject := strings.TrimPrefix(name, "--") + ": "
		if name == c.Root().Name() {
			subject = "" // Every error message already begins with the program's name.
		}
		return badf("%s%s is %s: want %s; %s", subject, shown, kind.what, in.want, strings.ReplaceAll(kind.use, "PATH", shell.Portable(path)))
	}
	var errs []error
	args := c.Flags().Args()
	if dash := c.ArgsLenAtDash(); dash > 0 {
		args = args[:dash]
	}
	for _, path := range args {
		errs = append(errs, check(c.Name(), path))
	}
	c.Flags().Visit(func(f *pflag.Flag) {
		paths := []string{f.Value.String()}
		if field, ok := f.Value.(*fieldFlag); ok {
			paths = field.flags.valuesOf(field.field.Name)
		}
		for _, path := range paths {
			errs = append(errs, check("--"+f.Name, path))
		}
	})
	return cmp.Or(errs...)
}

// headBytes is the length of the prefix from which a file's kind is guessed.
const headBytes = 64 << 10

// headRecorder records the first headBytes of a stream, which cannot be read twice.
type headRecorder struct {
	io.Reader
	head []byte
}

func (r *headRecorder) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	r.head = append(r.head, p[:min(n, headBytes-len(r.head))]...)
	return n, err
}

// kindAt returns the kind of a regular file or a directory, or nil.
func kindAt(path string) *fileKind {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return nil
	case info.IsDir():
		return kindOfDir(path)
	case !info.Mode().IsRegular():
		return nil
	case filepath.Base(path) == store.SumsFile, filepath.Ext(path) == ".sha256":
		return sumsFile
	case strings.EqualFold(filepath.Ext(path), ".sql"):
		return sqlFile
	}
	f, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer f.Close()
	head, _ := io.ReadAll(io.LimitReader(f, headBytes)) // After an error, the part that was read is used.
	return kindOfText(head)
}

// kindOfDir returns the kind of a directory, or nil.
func kindOfDir(dir string) *fileKind {
	if store.IsMeasurement(dir) {
		return measuredDir
	}
	if store.IsSweep(dir) {
		return sweepDir
	}
	_, runs, _ := store.SplitRuns(dir, nil)
	switch {
	case runs != nil, len(store.KindsIn(dir)) > 0:
		return searchDir
	case store.Exists(dir, "lab.yaml"):
		return labDir
	case kindAt(filepath.Join(dir, "history.jsonl")) == nightlyFile:
		return nightlyDir
	default:
		return nil
	}
}

// jsonKinds are tried in order. A file is of a kind if it has all these top-level keys.
var jsonKinds = []struct {
	keys []string
	kind *fileKind
}{
	{[]string{"objective"}, tuningFile},
	{[]string{"best"}, tuningFile}, // This key comes first if a tool has sorted the keys.
	{[]string{"format_version", "reversals"}, analysisFile},
	{[]string{"format_version", "questions"}, analysisFile}, // Likewise.
	{[]string{"format_version", "fitted"}, calibration},
	{[]string{"part", "search"}, partOutput},
	{[]string{"format_version", "settings", "options"}, requestFile},
	{[]string{"history"}, historyFile},
	{[]string{"id", "runs"}, nightlyFile},
	{[]string{"id", "verdict"}, nightlyFile},
	{[]string{"runs"}, resultsFile},
	{[]string{"traceEvents"}, traceFile},
	{[]string{"$schema", "properties"}, schemaFile},
	{[]string{"cases"}, labOutput},
	{[]string{"classification"}, scheduleJSON},
	{[]string{"protocols"}, scheduleJSON},
	{[]string{"repcrec"}, scheduleJSON},
}

// textKinds are tried in order, after jsonKinds.
var textKinds = []struct {
	pattern *regexp.Regexp
	kind    *fileKind
}{
	{regexp.MustCompile(`^protocol,.*\b(verdict|status|setting|kind)\b`), csvFile},
	{regexp.MustCompile(`^<!DOCTYPE html>`), htmlFile},
	{regexp.MustCompile(`^(?:%PDF-|(?:<\?xml.*\?>\s*)?<svg\b)`), figureFile},
	{regexp.MustCompile(`^\S*#\S*\bprotocol=\S*\s*$`), linkFile},
	{regexp.MustCompile(`(?m)^cases:`), labFile},
	{regexp.MustCompile(`^(?:;.*\n|[\s\[(])*(?:#[\w.]+\s*)?\{(?s:.*):type[\s,]+:(?:invoke|ok|fail|info)\b`), elleEDN},
	{regexp.MustCompile(`^[\s\[]*\{(?s:.*)"type"\s*:\s*":?(?:invoke|ok|fail|info)"`), elleJSON},
	{regexp.MustCompile(`^(?:(?:#|//).*\n|\s)*[rwRW]\((?:\s*-?\d+\s*,){3}\s*-?\d+\s*\)`), plumeText},
}

var firstYAMLKey = regexp.MustCompile(`^(?:\s*(?:#.*|---)?\n)*([a-z-]+):\s`)

// kindOfText returns the kind of a file that begins with head, or nil.
func kindOfText(head []byte) *fileKind {
	head, _ = io.ReadAll(input.NewReader(bytes.NewReader(head))) // The text before a decoding error is enough.
	keys := topLevelKeys(head)
	for _, k := range jsonKinds {
		if !slices.ContainsFunc(k.keys, func(key string) bool { return !keys[key] }) {
			return k.kind
		}
	}
	for _, k := range textKinds {
		if k.pattern.Match(head) {
			return k.kind
		}
	}
	switch testbed.Detect(head) {
	case testbed.Header:
		return headerFile
	case testbed.BenchBaseXML:
		if bytes.Contains(head, []byte("</")) { // A log record such as <T1, A> also begins with <.
			return xmlFile
		}
	case testbed.None:
	}
	if m := firstYAMLKey.FindSubmatch(head); m != nil && (isSettingName(string(m[1])) || string(m[1]) == "version") {
		return specFile
	}
	return nil
}

// topLevelKeys returns the keys of a JSON object, which may be truncated.
func topLevelKeys(text []byte) map[string]bool {
	keys, d := map[string]bool{}, json.NewDecoder(bytes.NewReader(text))
	if open, _ := d.Token(); open != json.Delim('{') {
		return nil
	}
	for {
		token, _ := d.Token()
		key, ok := token.(string)
		if !ok {
			return keys
		}
		if keys[key] = true; d.Decode(new(json.RawMessage)) != nil {
			return keys
		}
	}
}
