package external

import (
	"maps"
	"os"
	"slices"
	"strings"
	"unicode"

	"interleave/internal/base/protofile"
)

// NamesVariable lists, with commas, the further environment variables that the user's own protocols get.
const NamesVariable = "SIMULATE_PROTOCOL_ENV"

// fixedVariables are the same for every protocol. The seed fixes the order of sets of strings.
var fixedVariables = []string{"LANG=C.UTF-8", "TZ=UTC", "PYTHONUTF8=1", "PYTHONHASHSEED=0"}

// runtimeVariables select an interpreter or a compiler, or let it start. A name that ends with _ is a prefix.
var runtimeVariables = strings.Fields(`PATH HOME TMPDIR LD_LIBRARY_PATH DYLD_LIBRARY_PATH DEVELOPER_DIR SDKROOT JAVA_HOME
	PYTHONHOME PYTHONUSERBASE PYTHONNOUSERSITE VIRTUAL_ENV CONDA_PREFIX PYENV_ JENV_ ASDF_ MISE_ NIX_ XDG_ PY_PYTHON PY_PYTHON3
	SYSTEMROOT SYSTEMDRIVE WINDIR COMSPEC PATHEXT TEMP TMP USERPROFILE APPDATA LOCALAPPDATA PROGRAMDATA`)

// runtimeEnvironment is that of a program that is not confined, without the variables that the user names.
func runtimeEnvironment() []string {
	passed := slices.DeleteFunc(os.Environ(), func(variable string) bool {
		name, _, _ := strings.Cut(strings.ToUpper(variable), "=")
		return !slices.ContainsFunc(runtimeVariables, func(known string) bool {
			return name == known || strings.HasSuffix(known, "_") && strings.HasPrefix(name, known)
		})
	})
	return append(passed, fixedVariables...)
}

// namedVariables returns the variables that the user has named and set, in order. They are part of a protocol's hash.
func namedVariables() (variables []string) {
	for name := range strings.FieldsFuncSeq(os.Getenv(NamesVariable), func(c rune) bool { return c == ',' || unicode.IsSpace(c) }) {
		if value, isSet := os.LookupEnv(name); isSet {
			variables = append(variables, name+"="+value)
		}
	}
	slices.Sort(variables)
	return slices.Compact(variables)
}

// withheldVariable returns a variable that is set, and that a protocol seems to read but does not get, or "".
func withheldVariable(f *protofile.File) string {
	given := slices.Concat(runtimeEnvironment(), namedVariables(), []string{"PYTHONPATH="})
	for _, name := range slices.Sorted(maps.Keys(f.Sources)) {
		for _, literal := range literalsOf(name, f.Sources[name]) {
			isGiven := slices.ContainsFunc(given, func(variable string) bool { return strings.HasPrefix(variable, literal+"=") })
			if os.Getenv(literal) != "" && !isGiven && literal == strings.ToUpper(literal) && literal != "_" {
				return literal
			}
		}
	}
	return ""
}
