package spec

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/internal/base/registry"
	"interleave/sim/spec/quantity"
)

// notes collects the warnings about a spec.
type notes struct {
	messages []message.Message
	added    map[string]bool // the texts that addf has appended
	// ambiguous lists the parameters whose values were parsed as a sweep but may have been meant as one value.
	// Parameters are validated only once the runs are known, so the list is kept to explain a later error.
	ambiguous []ambiguousParam
	readings  []quantity.Ambiguity
	// formerRules has the ignored rules of earlier releases, as NAME=VALUE. One message, at formerRulesAt, lists them all.
	formerRules   []string
	formerRulesAt int
}

type ambiguousParam struct {
	name           string // without the PROTOCOL. prefix
	interpretation string // how the value was parsed, for a message
}

// add appends notes that have no references to settings, unless they are already present.
func (n *notes) add(texts ...string) {
	for _, text := range texts {
		n.addf("%s", text)
	}
}

// addf appends a note, unless it is already present.
func (n *notes) addf(format string, args ...any) {
	note := message.Sprintf(format, args...)
	if n.added == nil {
		n.added = map[string]bool{}
	}
	if text := note.String(); !n.added[text] {
		n.added[text] = true
		n.messages = append(n.messages, note)
	}
}

// addFormerRule adds NAME=VALUE to the note on the rules that are ignored.
func (n *notes) addFormerRule(rule string) {
	if slices.Contains(n.formerRules, rule) {
		return
	}
	if n.formerRules == nil {
		n.formerRulesAt = len(n.messages)
		n.messages = append(n.messages, nil)
	}
	n.formerRules = append(n.formerRules, rule)
	n.messages[n.formerRulesAt] = message.Text("ignoring former rules, so results may differ from those of earlier versions: " + strings.Join(n.formerRules, " "))
}

// addAmbiguous notes that a value of f was parsed as a sweep, although it may be a single value.
func (n *notes) addAmbiguous(f *Field, interpretation string) {
	n.add(names.Shown(f.Name) + ": " + interpretation + "; to confirm a sweep, quote the list and put a space after each comma")
	if f.param != "" {
		n.ambiguous = append(n.ambiguous, ambiguousParam{f.param, interpretation})
	}
}

// explain extends err with how a parameter's value was parsed, if err concerns an ambiguous parameter. Otherwise
// it returns err unchanged. workloads are the values of the setting workload.
func (n *notes) explain(err error, workloads []string) error {
	external := slices.ContainsFunc(workloads, func(name string) bool {
		_, ok := registry.Extended(registry.Workload, name)
		return ok
	})
	for _, a := range n.ambiguous {
		// A workload from another module cannot return a param.Error, so search its error text for the name.
		if concernsParam(err, a.name) || external && strings.Contains(err.Error(), a.name) {
			return fmt.Errorf("%w (%s)", err, a.interpretation)
		}
	}
	return err
}

// concernsParam reports whether a parameter is among the causes of err.
func concernsParam(err error, name string) bool {
	if e, ok := errors.AsType[*param.Error](err); ok && e.Param == name {
		return true
	}
	var keys []string
	if c, ok := errors.AsType[*conflict](err); ok {
		keys = c.overridable
	} else if e, ok := errors.AsType[*tooManyRuns](err); ok {
		keys = e.swept
	}
	return slices.ContainsFunc(keys, func(key string) bool { return strings.HasSuffix(key, "."+name) })
}
