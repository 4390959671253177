package names

// Alias is a second name for a flag or setting: the term that the manual uses for it.
type Alias struct{ Name, Alias string }

// Aliases are accepted wherever their names are. Stored files and commands have the names.
var Aliases = []Alias{{"cures", "fixes"}, {"holds", "invariant"}, {"machines", "nodes"}}

// Resolve returns the name for which s is an alias, or else s.
func Resolve(s string) string {
	for _, a := range Aliases {
		if a.Alias == s {
			return a.Name
		}
	}
	return s
}
