package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/internal/scheduleinput"
	"interleave/internal/base/input"
	"interleave/internal/course/run/textbook"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// protocolFlags are --protocol and --param of simulate schedule.
type protocolFlags struct {
	list   string // comma-separated names, or all
	params []string
}

// define adds the flags to c.
func (f *protocolFlags) define(c *cobra.Command) {
	textVar(c, &f.list, "protocol", "comma-separated protocol names, or all", "run the schedule under these `protocols` (comma-separated, or all), which may include "+textbook.CommitBit)
	c.Flags().StringArrayVar(&f.params, "param", nil, "set a protocol parameter, `name=value` (victim=oldest, 2pl.victim=oldest); may be repeated")
}

func (f *protocolFlags) isSet() bool { return f.list != "" }

// selectsAll reports whether --protocol is absent or all.
func (f *protocolFlags) selectsAll() bool { return f.list == "" || f.list == "all" }

// several reports whether --protocol names more than one protocol.
func (f *protocolFlags) several() bool { return f.list == "all" || strings.Contains(f.list, ",") }

// normalize gives the protocols their registered spelling.
func (f *protocolFlags) normalize() {
	names := strings.Split(f.list, ",")
	for i, name := range names {
		names[i] = input.Choice(name, append(scheduleinput.ScheduleProtocols(), "all"))
	}
	f.list = strings.Join(names, ",")
}

// listed returns the names in --protocol.
func (f *protocolFlags) listed() []string {
	names := strings.Split(f.list, ",")
	for i := range names {
		names[i] = strings.TrimSpace(names[i])
	}
	return names
}

// forTextbook returns the protocols under which a textbook schedule runs.
func (f *protocolFlags) forTextbook() ([]string, error) {
	if f.selectsAll() {
		return scheduleinput.ScheduleProtocols(), nil
	}
	names := f.listed()
	for i, name := range names {
		if name == "all" {
			return nil, badf("protocol: %q: want either all or a list of names", f.list)
		}
		if slices.Contains(names[:i], name) {
			return nil, badf("protocol: %q is listed twice", name)
		}
	}
	return names, nil
}

// forSessions returns the protocols under which SQL sessions run. By default, these are all the
// protocols that support interactive transactions.
func (f *protocolFlags) forSessions() ([]string, error) {
	if !f.selectsAll() {
		names := f.listed()
		for i, name := range names {
			if _, err := spec.ControllerNamed(name); err != nil {
				return nil, bad(err)
			}
			if slices.Contains(names[:i], name) {
				return nil, badf("protocol: %q is listed twice", name)
			}
		}
		return names, nil
	}
	return scheduleinput.SessionProtocols(), nil
}

// paramsFor returns the parameters of each of the named protocols. A parameter without a protocol's
// name applies to all the protocols that have it.
func (f *protocolFlags) paramsFor(names []string) (map[string]map[string]string, error) {
	given := map[string]map[string]string{}
	for _, name := range names {
		given[name] = map[string]string{}
	}
	for _, text := range f.params {
		key, value, ok := strings.Cut(text, "=")
		if !ok {
			return nil, badf("param: %q: want name=value or protocol.name=value", text)
		}
		owner, param, owned := strings.Cut(key, ".")
		if owned {
			if owner = input.Choice(owner, names); given[owner] == nil {
				return nil, badf("param: %q is for %s, which is not selected: want one of %s", text, owner, strings.Join(names, ", "))
			}
			given[owner][param] = value
			continue
		}
		taken := false
		for _, name := range names {
			p, known := txnproto.ProtocolNamed(name)
			if known && slices.ContainsFunc(p.Params, func(d txnproto.Param) bool { return input.Choice(key, []string{d.Name}) == d.Name }) {
				given[name][key], taken = value, true
			}
		}
		if !taken {
			return nil, badf("param: no selected protocol has a parameter %q; see simulate list protocols", key)
		}
	}
	return given, nil
}

// noteRepeatedParams reports a parameter with several values. Unlike run, schedule uses only the last.
func (f *protocolFlags) noteRepeatedParams(env *environment) {
	seen := map[string]string{}
	for _, param := range f.params {
		name, value, _ := strings.Cut(param, "=")
		if old, ok := seen[name]; ok && old != value {
			env.note(fmt.Sprintf("--param %s is repeated: %q replaces %q", name, value, old))
		}
		seen[name] = value
	}
}
