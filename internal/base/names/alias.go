package names

// Alias pairs the two names of a renamed flag or setting. Specs and links may use either, and flags only the current one.
type Alias struct {
	Name  string // the original name, which stays in JSON fields, CSV columns and the identities of runs
	Alias string // the current name, which help, messages, printed commands and the manual use
}

// Aliases lists the renamed flags and settings.
var Aliases = []Alias{{"cures", "fixes"}, {"holds", "invariant"}, {"machines", "nodes"}}

// Resolve returns the original name of a renamed flag or setting, or else s.
func Resolve(s string) string {
	for _, a := range Aliases {
		if a.Alias == s {
			return a.Name
		}
	}
	return s
}

// Shown returns the current name of a renamed flag or setting, or else s.
func Shown(s string) string {
	for _, a := range Aliases {
		if a.Name == s {
			return a.Alias
		}
	}
	return s
}

// AllShown returns the result of Shown for each name.
func AllShown(names []string) []string {
	shown := make([]string, len(names))
	for i, name := range names {
		shown[i] = Shown(name)
	}
	return shown
}
