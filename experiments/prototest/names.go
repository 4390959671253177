package prototest

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/conformance/suite"
)

// MaxShards is the largest value of property.Scope.Shards. No search has more shards.
const MaxShards = 6

// PropertyNamed returns the property of every test that a user means by a name. It has no Check.
func PropertyNamed(name string) (property.Property, error) {
	checks, err := suite.New(txnproto.BuiltinProtocol("2pl"), property.DefaultSearch)
	if err != nil {
		return property.Property{}, err
	}
	all := append(checks.Properties, property.Property{Name: propertyFuzz})
	known := namesOf(all)
	i := slices.Index(known, input.Choice(name, known))
	if i < 0 {
		return property.Property{}, fmt.Errorf("%.60q is not a property%s: want one of %s", name, names.Suggestion(name, known), strings.Join(known, ", "))
	}
	all[i].Check = nil
	return all[i], nil
}

// Waiver returns the name of the property that a user means to waive.
func Waiver(name string) (string, error) {
	p, err := PropertyNamed(name)
	if err == nil && p.IsAnomaly {
		return "", fmt.Errorf("%s cannot be waived, because other properties find that anomaly too: want an isolation level that allows it", p.Name)
	}
	return p.Name, err
}
