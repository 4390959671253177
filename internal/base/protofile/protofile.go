// Package protofile lists the protocols that the command line has loaded from files, for the packages that name,
// record or restrict them. Package external loads and executes them.
//
// Such a protocol is referred to in three ways:
//
//	my2pl               its name, in settings, tables and parameters
//	./my2pl.py          a path, in commands
//	my2pl@5e1f0c9a77b2  its name and the start of its hash, in printed specs and links
//
// A reference only selects among the files that are loaded already. It never opens one.
//
// Only the web UI replaces a file, after an edit, and never in a process that is running it.
package protofile

import (
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"unicode"
)

// The flags that load a protocol without selecting it.
const (
	// Flag takes a path.
	Flag = "protocol-file"
	// InheritedFlag takes a File.Inherited. It is for the copies of this program that a command starts.
	InheritedFlag = "inherited-protocol"
)

// File is a protocol in a file.
type File struct {
	Name string
	Path string // as the user gave it
	Hash string // the SHA-256 of its code, in hexadecimal
	// Sources has the text of its code and data by relative path, with slashes. For a compiled program, it has
	// only the source that is beside it and up to date, if any.
	Sources map[string]string
	// IsStarter is set if its code is that of simulate new.
	IsStarter bool
	// Scans, Recovers and Prepares say which of the optional methods it has.
	Scans, Recovers, Prepares bool
	// UndeclaredTimestamps is set if the protocol draws timestamps that it does not declare, because it was found to use them.
	UndeclaredTimestamps bool
	// Failure says why the code does not load since its latest edit, or is "". Every run of the protocol then fails with it.
	Failure string
	// Inherited lets another process register the protocol without executing it.
	Inherited string

	unhashed atomic.Pointer[string]
}

// MarkUnhashed records that the protocol has read a file that Hash does not cover.
func (f *File) MarkUnhashed(file string) { f.unhashed.CompareAndSwap(nil, &file) }

// Unhashed returns the name of the first such file that a protocol has read in this process, or "".
func Unhashed(protocol string) string {
	if f := Named(protocol); f != nil && f.unhashed.Load() != nil {
		return base(*f.unhashed.Load())
	}
	return ""
}

// Scans reports whether a protocol has the method scan, which is optional only in a file.
func Scans(protocol string) bool {
	f := Named(protocol)
	return f == nil || f.Scans
}

// Recovers is like Scans for the method recover.
func Recovers(protocol string) bool {
	f := Named(protocol)
	return f == nil || f.Recovers
}

var files atomic.Pointer[[]*File] // in order of name

// Add records a file, in place of any with its name. REQUIRES: no other call is in progress.
func Add(f *File) {
	all := append(slices.DeleteFunc(slices.Clone(Loaded()), func(other *File) bool { return other.Name == f.Name }), f)
	slices.SortFunc(all, func(a, b *File) int { return strings.Compare(a.Name, b.Name) })
	files.Store(&all)
}

// Loaded returns the files in order of name.
func Loaded() []*File {
	if all := files.Load(); all != nil {
		return *all
	}
	return nil
}

// Named returns the file of a protocol, or nil if that is not in a file.
func Named(protocol string) *File {
	loaded := Loaded()
	if i := slices.IndexFunc(loaded, func(f *File) bool { return f.Name == protocol }); i >= 0 {
		return loaded[i]
	}
	return nil
}

// Find returns the loaded file that a reference stands for, or nil. It ignores the directory of a path, because a copy
// may be loaded from elsewhere, and the hash, because the code may have been edited since.
func Find(reference string) *File {
	name, _ := CutHash(reference)
	loaded := Loaded()
	i := slices.IndexFunc(loaded, func(f *File) bool {
		if IsPath(reference) {
			return QualifiedName(reference) == QualifiedName(f.Path)
		}
		return name == f.Name || name == QualifiedName(f.Path)
	})
	if i < 0 {
		return nil
	}
	return loaded[i]
}

// extensions mark a word without a slash as a path.
var extensions = []string{".py", ".java", ".cpp", ".cc", ".exe"}

// IsPath reports whether a value of the setting protocol is the path of a file.
func IsPath(value string) bool {
	return strings.ContainsAny(value, `/\`) || slices.Contains(extensions, strings.ToLower(path.Ext(value)))
}

// hashDigits is the length of the hash in a reference.
const hashDigits = 12

// CutHash divides a reference into the name and the hash, which is "" if it has none.
func CutHash(reference string) (name, hash string) {
	name, hash, _ = strings.Cut(reference, "@")
	if len(hash) != hashDigits || strings.Trim(hash, "0123456789abcdef") != "" {
		return reference, ""
	}
	return name, hash
}

// WithHashes replaces each protocol of a comma-separated list that is in a file by its name and its hash.
func WithHashes(protocols string) string {
	return replaceEach(protocols, func(f *File) string { return f.Name + "@" + f.Hash[:hashDigits] })
}

// Base returns the name of the file, without its directory.
func (f *File) Base() string { return base(f.Path) }

// base accepts the separators of every system, because a stored request may come from another.
func base(file string) string { return file[strings.LastIndexAny(file, `/\`)+1:] }

// StoredPaths is like WithHashes, but writes ./ and the file's name. Results store that, so that they do not depend on
// the directory.
func StoredPaths(protocols string) string {
	return replaceEach(protocols, func(f *File) string { return "./" + f.Base() })
}

// GivenPaths is like StoredPaths, but uses the paths of the command line.
func GivenPaths(protocols string) string {
	return replaceEach(protocols, func(f *File) string { return f.Path })
}

func replaceEach(protocols string, by func(*File) string) string {
	if len(Loaded()) == 0 {
		return protocols
	}
	list := strings.Split(protocols, ",")
	for i, reference := range list {
		if f := Find(reference); f != nil {
			list[i] = by(f)
		}
	}
	return strings.Join(list, ",")
}

// PlainName returns the name that a path suggests: my-2pl for work/My_2PL.py.
func PlainName(file string) string {
	name := base(file)
	return identifier(strings.TrimSuffix(name, path.Ext(name)))
}

// QualifiedName tells the same protocol in several languages apart: my2pl-py, my2pl-java and my2pl-exe.
func QualifiedName(file string) string {
	if path.Ext(base(file)) == "" {
		file += ".exe"
	}
	return identifier(base(file))
}

func identifier(text string) string {
	words := strings.FieldsFunc(strings.ToLower(text), func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) })
	return strings.Join(words, "-")
}

// Args returns the arguments that load the files, apart from any that are nil.
func Args(files ...*File) (args []string) {
	for _, f := range files {
		if f != nil {
			args = append(args, "--"+Flag, f.Path)
		}
	}
	return args
}

// InheritedArgs returns the arguments with which a copy of this program gets the same protocols.
func InheritedArgs() (args []string) {
	for _, f := range Loaded() {
		args = append(args, "--"+InheritedFlag, f.Inherited)
	}
	return args
}
