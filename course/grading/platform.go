package grading

import (
	"cmp"
	"strconv"

	"golang.org/x/text/unicode/norm"

	"interleave/internal/base/lazyregexp"
)

// Platform is a learning platform whose export of a class is understood.
type Platform string

// The platforms. An anonymous export of Canvas has IDs that its gradebook does not know.
const (
	canvas          Platform = "Canvas"
	anonymousCanvas Platform = "anonymous Canvas"
	moodle          Platform = "Moodle"
)

// A student is the owner of files in an export, and may be a group.
type student struct {
	platform Platform // "" outside an export
	name, id string
}

// An upload is what the name of an entry of an export says.
type upload struct {
	student
	isLate bool
	name   string // that which the student gave the file, or "." for a directory with the student's files
	serial uint64 // It is higher for a later upload.
}

// The names are those of lib/content_zipper.rb in Canvas, and of mod/assign/classes/downloader.php in Moodle:
//
//	doe_LATE_1024_5589_locks-1.py    doe_1024_text.html    LATE_anon_x7Kq2_5589_locks.py
//	Jo Doe_77_assignsubmission_file/    Jo Doe_77_assignsubmission_file_/    Jo Doe_77_assignsubmission_file_locks.py
const canvasFile = `_(?:([1-9]\d*)_(.+)|((?:text|link)\.html))$`

var (
	anonymousName = lazyregexp.New(`^(anon|LATE_anon)()_([[:alnum:]]{5})` + canvasFile)
	// A name can end in a number, as team_1 does, and that of a file can begin with one. A long ID is the likelier reading.
	canvasLongName = lazyregexp.New(`^(.*?)_(?:(LATE|late)_)?([1-9]\d\d+)` + canvasFile)
	canvasName     = lazyregexp.New(`^(.*?)_(?:(LATE|late)_)?([1-9]\d?)` + canvasFile)
	// The default group has no ID.
	moodleName = lazyregexp.New(`^(.+?)(?:_(\d+))?_assignsubmission_[a-z]+(?:_(.*))?$`)
	// Canvas numbers a file if its owner has uploaded that name before.
	repeatedUpload = lazyregexp.New(`^(.+?)-\d{1,2}((?:\.\w+)*)$`)
)

// parseUpload returns false for a name that no platform has made.
func parseUpload(entry string) (upload, bool) {
	entry = norm.NFC.String(entry) // macOS decomposes accents.
	if m := moodleName().FindStringSubmatch(entry); m != nil {
		return upload{student: student{moodle, m[1], m[2]}, name: cmp.Or(m[3], ".")}, true
	}
	var u upload
	m := anonymousName().FindStringSubmatch(entry)
	if m != nil {
		u = upload{student: student{anonymousCanvas, "anon_" + m[3], m[3]}, isLate: m[1] != "anon"}
	} else {
		if m = canvasLongName().FindStringSubmatch(entry); m == nil {
			m = canvasName().FindStringSubmatch(entry)
		}
		if m == nil {
			return u, false
		}
		u = upload{student: student{canvas, cmp.Or(m[1], m[3]), m[3]}, isLate: m[2] != ""}
	}
	u.serial, _ = strconv.ParseUint(m[4], 10, 64) // Online text has none.
	u.name = repeatedUpload().ReplaceAllString(m[5]+m[6], "$1$2")
	return u, true
}
