package label

import (
	"slices"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/names"
	"interleave/internal/base/registry"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// ProtocolName returns the full name of a protocol for use inside a sentence, such as "two-phase locking" for 2pl. A
// protocol of another module, and etcd, have only their registered names.
func ProtocolName(protocol string) string {
	if name, ok := names.ProtocolTitles[protocol]; ok && !registry.Replaced(registry.Protocol, protocol) {
		return name
	}
	return protocol
}

// ProtocolTitle is like ProtocolName, for a heading or the start of a sentence.
func ProtocolTitle(protocol string) string {
	name := ProtocolName(protocol)
	if name == protocol {
		return name
	}
	return prose.Capitalized(name)
}

// namePattern matches a word that may be the name of a protocol: one that opens a quotation, or that ends a phrase, as the
// English word "to" does not. It also matches a flag with its value, which must stay as it is.
var namePattern = lazyregexp.New("--\\S+ \\S+|`[\\w-]+[` ]|[\\w.=/-]*\\w(?:[,:;.)]+(?: |$)| under | and | \\(|$)")

// CapitalsIn gives the protocols of the results their Capitals in each of the sentences, for a page whose table has those.
func CapitalsIn(results []*result.Result, sentences ...string) (all []string) {
	for _, text := range sentences {
		all = append(all, namePattern().ReplaceAllStringFunc(text, func(match string) string {
			name, _, _ := strings.Cut(match, " ")
			name = strings.Trim(name, "`,:;.)")
			if slices.ContainsFunc(results, func(r *result.Result) bool { return r.Row == nil && r.Protocol() == name }) {
				return strings.Replace(match, name, Capitals(name), 1)
			}
			return match
		}))
	}
	return all
}
