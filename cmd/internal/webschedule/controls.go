package webschedule

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/param"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/sim/stepwise/textbook"
	"interleave/txnproto"
)

// Controls are the choices that apply to an input.
type Controls struct {
	// Protocol is the one that has run the input. It differs from the request's if that one cannot.
	Protocol  string           `json:"protocol"`
	Protocols []ProtocolChoice `json:"protocols"`
	Params    []Param          `json:"params"`
	CanRetry  bool             `json:"canRetry"`
}

// ProtocolChoice is a protocol that can run an input.
type ProtocolChoice struct {
	Name  string `json:"name"`
	Title string `json:"title"`
	Group string `json:"group"`
}

// Param is a parameter of the protocol.
type Param struct {
	Name    string   `json:"name"`
	Help    string   `json:"help"`
	Default string   `json:"default"`
	Value   string   `json:"value"`   // empty for the default
	Choices []string `json:"choices"` // empty if the value is typed
}

// resolve decides which of a request's choices apply under a protocol. It warns of those that do not.
func resolve(in *document, r Request, protocol string) (c *Controls, s settings, warnings []string) {
	c = &Controls{Protocol: protocol, CanRetry: in.canRetry(protocol)}
	s = settings{protocol: protocol, params: map[string]string{}, retry: r.Retry && c.CanRetry}
	if in.reading.Ambiguous {
		warnings = append(warnings, in.reading.Note())
	}
	for _, name := range in.protocols() {
		c.Protocols = append(c.Protocols, ProtocolChoice{Name: name, Title: protocolTitle(name), Group: groupOf(name)})
	}
	declared := in.params(protocol)
	for _, text := range r.Params {
		name, value, _ := strings.Cut(strings.TrimPrefix(text, protocol+"."), "=")
		if slices.ContainsFunc(declared, func(p txnproto.Param) bool { return p.Name == name }) {
			s.params[name] = value
		} else {
			warnings = append(warnings, fmt.Sprintf("The parameter %s does not apply to %s under %s.", text, in.kind(), protocolName(protocol)))
		}
	}
	for _, p := range declared {
		c.Params = append(c.Params, Param{Name: p.Name, Help: p.Description(), Default: p.Default, Value: s.params[p.Name], Choices: choicesOf(p)})
	}
	return c, s, warnings
}

func choicesOf(p txnproto.Param) []string {
	switch p.Kind {
	case txnproto.ParamChoice:
		return param.Choices(p)
	case txnproto.ParamBool:
		return []string{"true", "false"}
	default:
		return nil
	}
}

// declaredParams returns the parameters of a protocol. The rules that only textbooks have declare none.
func declaredParams(protocol string) []txnproto.Param {
	if p, ok := txnproto.ProtocolNamed(protocol); ok {
		return p.Params
	}
	return nil
}

func isSystem(protocol string) bool {
	p, ok := txnproto.ProtocolNamed(protocol)
	return ok && p.System != nil
}

func groupOf(protocol string) string {
	if protocol == textbook.CommitBit {
		protocol = "to"
	}
	if isSystem(protocol) {
		return "Production systems"
	}
	return prose.Capitalized(txnproto.MustProtocol(protocol).Family)
}

// protocolName returns a protocol's full name for use inside a sentence.
func protocolName(protocol string) string {
	if protocol == textbook.CommitBit {
		return "timestamp ordering with commit bits"
	}
	return label.ProtocolName(protocol)
}

func protocolTitle(protocol string) string {
	if protocol == textbook.CommitBit {
		return prose.Capitalized(protocolName(protocol))
	}
	return label.ProtocolTitle(protocol)
}
