package cli

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"interleave/course/labs"
	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/internal/base/textindex"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto/schedule"
)

// This file finds what a misplaced word of a command line stands for.

// meaning is one interpretation of a word: a flag of run, or an argument of another command.
type meaning struct {
	what    string // with its article, such as "a protocol"
	flag    flagArg
	command string // if it is not a flag of run
	word    string // the argument of that command
	listing string // the listing that describes the flag's value, if any
}

func asFlag(what, name, value string) meaning {
	return meaning{what: what, flag: flagArg{name: name, value: value}}
}

func asMetric(name string) meaning {
	return meaning{what: "a metric", flag: flagArg{name: "metric", value: name}, listing: "metrics"}
}

// namedValues are the flags whose values have names, with the listings of those names.
var namedValues = []struct{ what, flag, listing string }{
	{"a protocol", "protocol", "protocols"},
	{"a workload", "workload", "workloads"},
	{"a built-in experiment", "spec", "experiments"},
	{"a key distribution", "distribution", "distributions"},
	{"a network", "network", "networks"},
	{"a commit protocol", "commit", "commits"},
}

// otherNames maps common words to the names or lists of names that they stand for.
var otherNames = map[string]string{
	"locking": "2pl", "pessimistic": "2pl", "optimistic": "occ", "mvcc": "mvto,mv2pl,si", "snapshot": "si",
	"mysql": "innodb", "postgresql": "postgres", "cockroachdb": "cockroach", "crdb": "cockroach", "fdb": "foundationdb",
	"2pc": "two-phase", "zipf": "zipfian",
}

func namesIn(listingName string) []string {
	if listingName == "experiments" { // Its items would parse every spec.
		return spec.Experiments()
	}
	return itemNames(listingNamed(listingName).items())
}

func listingNamed(name string) listing {
	return listings[slices.IndexFunc(listings, func(l listing) bool { return l.name == name })]
}

// meaningsOf returns the interpretations of a word, the most likely first. If approximate is set, it also considers
// misspellings and topics.
func meaningsOf(word string, approximate bool) (all []meaning) {
	if m, ok := fileMeaning(word); ok {
		return []meaning{m}
	}
	for _, v := range namedValues {
		if value := matchNames(word, v.flag, namesIn(v.listing), approximate); value != "" {
			all = append(all, meaning{what: v.what, flag: flagArg{name: v.flag, value: value}, listing: v.listing})
		}
	}
	if lab := input.Identifier(word, labs.Names()); slices.Contains(labs.Names(), lab) {
		all = append(all, meaning{what: "a lab", command: "lab", word: lab})
	}
	if isMetric(word) {
		all = append(all, asMetric(word))
	} else if meant := result.KnownMetrics().Meant(word); approximate && meant != nil && !strings.Contains(meant[0], "_"+word) {
		all = append(all, asMetric(meant[0]))
	}
	if name, value, ok := strings.Cut(word, "="); ok && isSettingName(name) {
		all = append(all, asFlag("a setting", names.Shown(name), value))
	}
	if all == nil && isSchedule(word) {
		all = append(all, meaning{what: "a schedule", command: "schedule", word: word})
	}
	return all
}

// likelyMeanings returns the exact interpretations of a word or, if there are none, the approximate ones.
func likelyMeanings(word string) []meaning {
	if exact := meaningsOf(word, false); exact != nil {
		return exact
	}
	return meaningsOf(word, true)
}

// matchNames returns the list of known names that word stands for, or "".
func matchNames(word, flag string, known []string, approximate bool) string {
	var matched []string
	for name := range strings.SplitSeq(strings.Trim(cmp.Or(otherNames[strings.ToLower(word)], word), ","), ",") {
		if name = input.Identifier(name, known); flag == "protocol" {
			name = names.Protocol(name, known)
		}
		if approximate && len(name) > 3 && names.Unsimulated(name) == "" { // Any short word is near to some short name.
			name = cmp.Or(names.Nearest(name, known), name)
		}
		if !slices.Contains(known, name) {
			return ""
		}
		matched = append(matched, name)
	}
	return strings.Join(matched, ",")
}

func isSettingName(name string) bool {
	return slices.ContainsFunc(spec.Fields(), func(f spec.Field) bool { return f.Name == names.Resolve(name) })
}

func isSchedule(text string) bool {
	_, err := schedule.Parse(text)
	return strings.ContainsAny(text, "([") && err == nil
}

// fileMeaning interprets the name of an existing file or directory.
func fileMeaning(path string) (meaning, bool) {
	switch kind := kindAt(path); kind {
	case specFile, headerFile, xmlFile:
		return asFlag(kind.what, "spec", path), true
	case sqlFile:
		return asFlag(kind.what, "sql", path), true
	case resultsFile, tuningFile, analysisFile, calibration, sweepDir, searchDir:
		return meaning{what: kind.what, command: "report", word: path}, true
	case historyFile:
		return meaning{what: kind.what, command: "check", word: path}, true
	case labDir:
		return meaning{what: kind.what, command: "lab", word: path}, true
	case labFile:
		return meaning{what: kind.what, command: "lab", word: filepath.Dir(path)}, true
	case sumsFile:
		return meaning{what: kind.what, command: "verify", word: filepath.Dir(path)}, true
	case nil:
		return textMeaning(path)
	default:
		return meaning{}, false
	}
}

// textMeaning interprets a small file whose kind only a parser can tell.
func textMeaning(path string) (meaning, bool) {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return meaning{}, false
	}
	text, err := input.ReadFile(path, headBytes)
	switch {
	case err != nil:
		return meaning{}, false
	case isSchedule(string(text)):
		return meaning{what: "a schedule", command: "schedule", flag: flagArg{name: "file", value: path}}, true
	default:
		m := asFlag("a table of round-trip times", "network", path)
		return m, commandLine{command: "run"}.with(m.flag).valid()
	}
}

// labsAbout returns the labs on a topic, the most relevant first.
func labsAbout(topic string) (found []string) {
	const maxGuesses = 4
	var documents []textindex.Document
	for _, name := range labs.Names() {
		if l, err := labs.Open(name); err == nil {
			documents = append(documents, textindex.Document{Title: name, Context: l.Question, Text: labText(l), Weight: 1})
		}
	}
	for _, hit := range textindex.New(documents).Search(topic) {
		found = append(found, documents[hit.Document].Title)
	}
	return found[:min(maxGuesses, len(found))]
}

// labText returns the words of a lab's explanation, cases and columns.
func labText(l *labs.Lab) string {
	texts := []string{l.Why}
	for _, c := range l.Cases {
		texts = append(texts, c.Name, c.Protocol)
	}
	for _, c := range l.Columns {
		texts = append(texts, c.Name, c.Protocol)
	}
	return strings.Join(texts, " ")
}
