package external

import (
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"interleave/internal/base/input"
	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/history"
)

// greeting is the first line of a child. It has the version of the wire.
const greeting = "interleave 1"

// method is the name of a call.
type method string

// The calls. A child gets those from methodPrepare on only if it declares them.
const (
	methodNew     method = "new"
	methodAccess  method = "access"
	methodFinish  method = "finish"
	methodTimer   method = "timer"
	methodPrepare method = "prepare"
	methodScan    method = "scan"
	methodRecover method = "recover"
	methodReceive method = "receive"
	methodReset   method = "reset"
	methodTrace   method = "trace" // It precedes a call, and has no reply of its own.
)

// decides reports whether the reply is an answer.
func (m method) decides() bool { return m == methodAccess || m == methodScan || m == methodPrepare }

var optionalMethods = map[string]method{
	"prepare": methodPrepare, "scan": methodScan, "recover": methodRecover, "receive": methodReceive, "reset": methodReset,
	"trace": methodTrace,
}

// The values of the declarations.
var (
	timestampChoices = map[string]txnproto.Draws{"none": 0, "per-request": txnproto.DrawsFirst, "per-attempt": txnproto.DrawsBegin}
	versionChoices   = map[string]txnproto.Versioning{
		"latest": txnproto.VersionLatest, "by-start": txnproto.VersionByBegin, "by-commit": txnproto.VersionByCommit,
	}
	readChoices = map[string]txnproto.ReadRule{
		"asked": txnproto.ReadsAsked, "locked": txnproto.ReadsLocked, "final": txnproto.ReadsFinal, "validated": txnproto.ReadsValidated,
	}
	writeChoices = map[string]txnproto.WriteRule{
		"immediate": txnproto.WritesImmediate, "deferrable": txnproto.WritesDeferrable, "at-prepare": txnproto.WritesAtPrepare,
	}
	latchChoices = map[string]*txnproto.Latches{
		"none": {}, "install": {Install: true}, "access": {Access: true, Install: true}, "release": {Access: true, Install: true, Release: true},
	}
	paramKinds = map[string]txnproto.ParamKind{
		"int": txnproto.ParamInt, "float": txnproto.ParamFloat, "bool": txnproto.ParamBool, "choice": txnproto.ParamChoice,
	}
)

// engineReasons change how a client continues, so a child may not give them.
var engineReasons = []txnproto.AbortReason{txnproto.Constraint, txnproto.RPCTimeout, txnproto.Reconnaissance}

// maxOwnReasons limits the abort reasons that a file declares. All files together can register about 200.
const maxOwnReasons = 8

// declaration is what a child says about its protocol.
type declaration struct {
	protocol txnproto.Protocol // without its name and its constructor
	methods  []method
	reasons  map[string]txnproto.AbortReason // those that it may give
	sources  []string                        // below its directory
	modules  []module
	data     []string // absolute, or relative to its directory

	snapshots bool // reads see the versions up to their timestamp
}

func (d *declaration) has(m method) bool { return slices.Contains(d.methods, m) }

// parseDeclaration reads the lines between the greeting and "ready".
func parseDeclaration(lines []string) (*declaration, error) {
	d := &declaration{protocol: txnproto.Protocol{Promise: history.Serializable.String()}, reasons: map[string]txnproto.AbortReason{}}
	for r := txnproto.NoReason + 1; r < txnproto.NumReasons; r++ {
		if !slices.Contains(engineReasons, r) {
			d.reasons[r.String()] = r
		}
	}
	for _, line := range lines {
		word, rest, _ := strings.Cut(line, " ")
		if err := d.add(word, rest); err != nil {
			return nil, fmt.Errorf("%s: %w", word, err)
		}
	}
	p := &d.protocol
	p.DropReadOnly = p.Reads == txnproto.ReadsLocked || p.Reads == txnproto.ReadsFinal
	d.snapshots = p.Versioning.KeepsOld()
	if d.snapshots {
		p.Draws |= txnproto.DrawsBegin
	}
	if p.Versioning == txnproto.VersionByCommit {
		p.Draws |= txnproto.DrawsCommit
	}
	// Without isolation, several prepared transactions may write one row. As under the protocol none, the order of their
	// commits then decides, so that all replicas agree.
	if p.Promise == history.NoLevel.String() && p.Versioning == txnproto.VersionLatest {
		p.Versioning = txnproto.VersionByCommit
	}
	return d, nil
}

const wantBelow = "want a path below the directory of the protocol"

func (d *declaration) add(word, value string) (err error) {
	p := &d.protocol
	switch word {
	case "isolation":
		var level history.Level
		level, err = history.ParseLevel(value)
		p.Promise = level.String()
	case "timestamps":
		p.Draws, err = choose(timestampChoices, value)
	case "versions":
		p.Versioning, err = choose(versionChoices, value)
	case "reads":
		p.Reads, err = choose(readChoices, value)
	case "writes":
		p.Writes, err = choose(writeChoices, value)
	case "latches":
		p.Latches, err = choose(latchChoices, value)
	case "method":
		var m method
		m, err = choose(optionalMethods, value)
		d.methods = append(d.methods, m)
	case "param":
		err = d.addParam(strings.Fields(value))
	case "reason":
		err = d.addReason(value)
	case "source":
		if d.sources = append(d.sources, filepath.ToSlash(value)); !filepath.IsLocal(value) {
			err = fmt.Errorf("%q is not allowed: %s", value, wantBelow)
		}
	case "module": // Only the library for Python, which is part of this executable, declares these.
		name, path, _ := strings.Cut(value, " ")
		d.modules = append(d.modules, module{name, path})
		if !fs.ValidPath(name) || !filepath.IsLocal(name) || languageOf(path) != python {
			err = fmt.Errorf("%q is not allowed: want a relative name and the path of a file in Python", value)
		}
	case "data":
		if !slices.Contains(d.data, value) {
			d.data = append(d.data, value)
		}
	default:
		err = fmt.Errorf("it is not a declaration: want isolation, timestamps, versions, reads, writes, latches, method, param, reason, source, data or ready")
	}
	return err
}

func choose[T any](choices map[string]T, name string) (T, error) {
	value, ok := choices[name]
	if ok {
		return value, nil
	}
	known, hint := slices.Sorted(maps.Keys(choices)), ""
	if meant := nearest(name, known); meant != "" {
		hint = fmt.Sprintf(" (did you mean %q?)", meant)
	}
	return value, fmt.Errorf("%q is not allowed%s: want one of %s", name, hint, strings.Join(known, ", "))
}

// nearest returns the known name that a typing error or a guess was meant to be, or "". A guess usually has the stem of
// one of its words: wound-wait for wounded, or timeout for lock-timeout.
func nearest(name string, known []string) string {
	if typo := names.Nearest(name, known); typo != "" {
		return typo
	}
	for guess := range strings.FieldsFuncSeq(strings.ToLower(name), func(c rune) bool { return !unicode.IsLetter(c) }) {
		matches := slices.DeleteFunc(slices.Clone(known), func(k string) bool { return !strings.Contains("-"+k, "-"+guess) })
		if len(matches) > 0 {
			return slices.MinFunc(matches, func(a, b string) int { return len(a) - len(b) })
		}
	}
	return ""
}

var validName = lazyregexp.New(`^[a-z][a-z0-9]*(-[a-z0-9]+)*$`)

// addParam takes NAME KIND DEFAULT, and then the bounds of a number or the values of a choice.
func (d *declaration) addParam(words []string) (err error) {
	if len(words) < 3 {
		return fmt.Errorf("%q is not allowed: want a name, a kind and a default", strings.Join(words, " "))
	}
	p, rest := txnproto.Param{Name: words[0], Default: words[2], Help: "a parameter of the file"}, words[3:]
	if !validName().MatchString(strings.ReplaceAll(strings.ToLower(p.Name), "_", "-")) {
		return fmt.Errorf("the name %q is not allowed: want letters, digits, hyphens and underscores, such as max-wait", p.Name)
	}
	if param.Find(d.protocol.Params, p.Name) != nil {
		return fmt.Errorf("%s is declared twice", p.Name)
	}
	if p.Kind, err = choose(paramKinds, words[1]); err != nil {
		return err
	}
	if p.Kind == txnproto.ParamChoice {
		p.Choices = rest
	} else if p.Kind != txnproto.ParamBool {
		if p.Min, p.Max, err = parseBounds(rest); err != nil {
			return fmt.Errorf("%s: %w", p.Name, err)
		}
	}
	if p.Default, err = param.Accept(p, p.Default); err != nil {
		return fmt.Errorf("%s: default: %w", p.Name, err)
	}
	p.Default = p.Canonical(p.Default)
	d.protocol.Params = append(d.protocol.Params, p)
	return nil
}

func parseBounds(words []string) (low, high float64, _ error) {
	if len(words) == 2 {
		low, errLow := strconv.ParseFloat(words[0], 64)
		high, errHigh := strconv.ParseFloat(words[1], 64)
		if errLow == nil && errHigh == nil && -1e18 <= low && low < high && high <= 1e18 {
			return low, high, nil
		}
	}
	return 0, 0, fmt.Errorf("the bounds %q are not allowed: want the lowest and the highest value, at most 1e18", strings.Join(words, " "))
}

// addReason takes NAME HELP.
func (d *declaration) addReason(text string) error {
	name, help, _ := strings.Cut(text, " ")
	switch {
	case !validName().MatchString(name) || len(name) > 40 || name == "none":
		return fmt.Errorf("the name %q is not allowed: want up to 40 lower-case letters, digits and hyphens, such as too-old", name)
	case help == "":
		return fmt.Errorf("%s has no definition: want a phrase after its name", name)
	case slices.ContainsFunc(engineReasons, func(r txnproto.AbortReason) bool { return r.String() == name }):
		return fmt.Errorf("only the simulator aborts with %s: want another name", name)
	case len(d.reasons)+len(engineReasons) >= int(txnproto.NumReasons)-1+maxOwnReasons:
		return fmt.Errorf("%s is one too many: want at most %d of your own", name, maxOwnReasons)
	}
	d.reasons[name] = txnproto.RegisterReason(name, input.Printable(help))
	return nil
}
