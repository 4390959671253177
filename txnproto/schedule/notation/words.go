package notation

import "strings"

// modeNamed returns the lock mode that a word in lower case stands for, or "".
func modeNamed(word string) Mode {
	switch word {
	case "s", "r", "sh", "share", "shared", "read":
		return Shared
	case "x", "w", "e", "ex", "exclusive", "write":
		return Exclusive
	case "u", "update":
		return Update
	case "is", "ix", "six":
		return Mode(strings.ToUpper(word))
	}
	return ""
}

// lockWord returns the meaning of a word in a lock exercise. The word is in lower case, without
// hyphens, underscores and spaces. A lock without a mode is binary, unless the mode is an argument.
// The words u and ul may also mean an update lock; see resolveUnlocks.
func lockWord(word string) (action Action, mode Mode, ok bool) {
	switch word {
	case "l", "lock", "lockitem":
		return Lock, "", true
	case "u", "ul", "un", "unl", "unlock", "unlockitem", "rel", "release":
		return Unlock, "", true
	case "s", "x", "is", "ix", "six":
		return Lock, modeNamed(word), true
	case "up", "upgrade":
		return Lock, Exclusive, true
	case "down", "downgrade":
		return Downgrade, "", true
	}
	for _, affix := range []struct {
		text   string
		action Action
	}{{"unlock", Unlock}, {"lock", Lock}, {"l", Lock}, {"ul", Unlock}, {"u", Unlock}} {
		for _, cut := range []func(s, affix string) (string, bool){strings.CutPrefix, strings.CutSuffix} {
			if rest, found := cut(word, affix.text); found && modeNamed(rest) != "" {
				return affix.action, modeNamed(rest), true
			}
		}
	}
	return 0, "", false
}

// inSchedules reports whether a lock word also names an operation of ordinary schedules: a savepoint,
// a read for update or the release of a savepoint. Such a word alone does not make a lock exercise.
func inSchedules(word string) bool {
	return word == "s" || word == "u" || word == "rel" || word == "release"
}

// validationWord returns the meaning of a word in a validation exercise.
func validationWord(word string) (Action, bool) {
	switch word {
	case "r", "read", "readitem":
		return Read, true
	case "w", "write", "writeitem":
		return Write, true
	case "v", "val", "valid", "validate", "validates", "validation":
		return Validate, true
	case "f", "fin", "finish", "finishes":
		return Finish, true
	}
	return 0, false
}
