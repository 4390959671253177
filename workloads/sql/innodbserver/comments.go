package innodbserver

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/txnproto"
	"interleave/workloads/sql/sqltext"
)

// release is a server release that the simulator models. version is in the format of executable comments, such as
// 80402 for 8.4.2.
type release struct {
	server, name string
	version      int
}

var releases = [...]release{{mariadb, "MariaDB 10.11", 101119}, {mysql8, "MySQL 8.4", 80402}, {mysql9, "MySQL 9.6", 90600}}

// executes reports whether the server runs an executable comment, given its opening delimiter, such as /*!50503 or
// /*M!. MariaDB skips comments that require MySQL 5.7 or later.
func (r release) executes(opening string) bool {
	prefix, digits, _ := strings.Cut(opening, "!")
	version, _ := strconv.Atoi(digits)
	if prefix == "/*M" {
		return r.server == mariadb && version <= r.version
	}
	return version <= r.version && (r.server != mariadb || version < 50700 || version > 99999)
}

// modelled returns the index in releases of the server that the protocol models, or -1. p may be nil.
func modelled(p *txnproto.Protocol, params txnproto.Params) int {
	if p == nil || !isInnoDB(p) {
		return -1
	}
	return slices.IndexFunc(releases[:], func(r release) bool { return r.server == params.Choice(serverParam) })
}

// Assumed records executable comments that were run before the server was known. For each release, it holds the
// opening delimiter of one such comment that the release would have ignored, or "".
type Assumed [len(releases)]string

// IgnoredBy describes an executable comment that was run although the protocol's server ignores it. It returns ""
// if there is none.
func (a *Assumed) IgnoredBy(p *txnproto.Protocol, params txnproto.Params) string {
	if *a == (Assumed{}) {
		return ""
	}
	if at := modelled(p, params); at >= 0 && a[at] != "" {
		return "the comment " + a[at] + " … */, which " + releases[at].name + " ignores"
	}
	return ""
}

// Add merges other into a.
func (a *Assumed) Add(other Assumed) {
	for i := range a {
		a[i] = cmp.Or(a[i], other[i])
	}
}

// BlankComments replaces the executable comments that the protocol's server ignores with spaces. If p
// is nil because the server is not yet known, it keeps those that any server executes.
func BlankComments(text string, p *txnproto.Protocol, params txnproto.Params) (_ string, assumed Assumed) {
	if !strings.Contains(text, "/*!") && !strings.Contains(text, "/*M!") {
		return text, assumed
	}
	servers := releases[:]
	if at := modelled(p, params); at >= 0 {
		servers = servers[at : at+1]
	}
	out, from := []byte(text), -1 // from is the start of the current comment if it is being blanked, else -1
	for at, t := range sqltext.MySQL.Tokens(text) {
		switch {
		case !t.Executable():
		case t.Text == "*/":
			for i := from; from >= 0 && i < at+len(t.Text); i++ {
				if out[i] != '\n' {
					out[i] = ' '
				}
			}
			from = -1
		case from >= 0:
		case !slices.ContainsFunc(servers, func(r release) bool { return r.executes(t.Text) }):
			from = at
		default:
			for i, r := range servers {
				if !r.executes(t.Text) {
					assumed[i] = t.Text
				}
			}
		}
	}
	return string(out), assumed
}
