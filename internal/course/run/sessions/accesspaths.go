package sessions

import "interleave/internal/base/layout"

// AccessPathsText lists how the statements have read their tables. It returns "" if none has.
func (r *Result) AccessPathsText() string {
	if len(r.AccessPaths) == 0 {
		return ""
	}
	t := &layout.Text{}
	t.Line("")
	t.Line("Access paths")
	previous := ""
	for _, a := range r.AccessPaths {
		if a.Statement != previous {
			t.Line("  " + a.Statement)
		}
		t.Line("    " + a.Scan())
		previous = a.Statement
	}
	return t.String()
}
