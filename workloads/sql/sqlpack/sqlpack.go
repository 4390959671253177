// Package sqlpack encodes the SQL files of a run as the value of one setting. It lets code that only
// stores or compares runs read the files without importing the SQL engine.
package sqlpack

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"interleave/workloads/sql/sqltext"
)

// Setting is the name of the setting whose value is a pack.
const Setting = "sql-files"

type file struct{ name, text string }

// A pack holds several files in one setting, in one of two encodings:
//
//	quoted   a line for each file: its name and its text as Go string literals
//	headed   each text follows a line "==== name"
//
// Version 0.2 wrote only headed packs, and stored runs are named after a hash of the pack. Pack therefore uses the
// headed encoding whenever the files survive a round trip through it, and the quoted encoding otherwise.
const header = "==== "

// Pack encodes several files as one text, whatever they contain. It adds a missing final newline.
func Pack(names []string, texts map[string]string) string {
	files := map[string]string{}
	parts := make([]string, len(names))
	for i, name := range names {
		text := strings.TrimSuffix(texts[name], "\n")
		files[name], parts[i] = text+"\n", header+name+"\n"+text
	}
	headed := strings.Join(parts, "\n")
	control := func(c rune) bool { return unicode.IsControl(c) && !unicode.IsSpace(c) } // not allowed in a spec
	if len(sections(headed)) == len(names) && maps.Equal(Unpack(headed), files) && !strings.ContainsFunc(headed, control) {
		return headed
	}
	for i, name := range names {
		parts[i] = strconv.QuoteToASCII(name) + " " + strconv.QuoteToASCII(files[name])
	}
	return strings.Join(parts, "\n")
}

// Unpack returns the files of a pack by their names. It omits malformed entries.
func Unpack(pack string) map[string]string {
	texts := map[string]string{}
	if !strings.HasPrefix(pack, `"`) {
		for _, f := range rejoin(sections(pack)) {
			texts[f.name] = f.text
		}
		return texts
	}
	for line := range strings.Lines(pack) {
		first, _ := strconv.QuotedPrefix(line) // on error, first is empty and Unquote fails
		name, nameErr := strconv.Unquote(first)
		if text, err := strconv.Unquote(strings.TrimSpace(line[len(first):])); err == nil && nameErr == nil {
			texts[name] = text
		}
	}
	return texts
}

// sections divides a headed pack at every header line.
func sections(pack string) []file {
	var all []file
	for _, part := range strings.Split("\n"+pack, "\n"+header)[1:] {
		name, text, _ := strings.Cut(part+"\n", "\n")
		all = append(all, file{name: name, text: text})
	}
	return all
}

// rejoin repairs a file that version 0.2 divided at "==== " banners in its block comments. That
// version took the fragments for files and usually sorted them by name. If their order cannot be
// determined, the file keeps its unclosed comment and is refused when it is read.
func rejoin(all []file) []file {
	if !slices.ContainsFunc(all, func(f file) bool { return sqltext.EndsInComment(f.text) }) {
		return all
	}
	restored := func(f file) string { return header + f.name + "\n" + f.text }
	var whole, first, middle, last []file
	for _, f := range all {
		inComment := "/*" + restored(f)
		switch closes := !sqltext.Next(inComment).Unclosed; {
		case closes && sqltext.EndsInComment(inComment):
			middle = append(middle, f)
		case closes:
			last = append(last, f)
		case sqltext.EndsInComment(f.text):
			first = append(first, f)
		default:
			whole = append(whole, f)
		}
	}
	sorted := slices.IsSortedFunc(all, func(a, b file) int { return strings.Compare(a.name, b.name) })
	if len(first) != 1 || len(last) != 1 || sorted && len(middle) > 1 {
		return all
	}
	parts := []string{first[0].text}
	for _, f := range append(middle, last...) {
		parts = append(parts, restored(f))
	}
	return append(whole, file{name: first[0].name, text: strings.Join(parts, "")})
}
