package policies

import (
	"cmp"
	"strings"

	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/policy"
)

// Owner is a protocol or a policy as the owner of parameters, whose full names are OWNER.NAME. A policy may have the name
// of the protocol that it was designed for.
type Owner struct {
	Name   string
	Params []txnproto.Param
}

// AllOwners returns the registered protocols, and the policies that have parameters.
func AllOwners() (owners []Owner) {
	for _, p := range txnproto.AllProtocols() {
		owners = append(owners, Owner{p.Name, p.Params})
	}
	return append(owners, OwnersAmong(All())...)
}

// OwnersAmong returns the policies that have parameters.
func OwnersAmong(policies []*policy.Policy) (owners []Owner) {
	for _, p := range policies {
		if len(p.Params) > 0 {
			owners = append(owners, Owner{p.Name, p.Params})
		}
	}
	return owners
}

// FindParam returns the first parameter of the owners that has the given name or full name. It returns nil if none has.
func FindParam(owners []Owner, name string) (fullName string, d *txnproto.Param) {
	for _, o := range owners {
		if d := param.Find(o.Params, strings.TrimPrefix(name, o.Name+".")); d != nil {
			return o.Name + "." + d.Name, d
		}
	}
	return "", nil
}

// ParamsOf validates the parameters of p, which are those keys POLICY.NAME of values that it declares.
func ParamsOf(p *policy.Policy, values map[string]string) (txnproto.Params, error) {
	given := map[string]string{}
	for _, d := range p.Params {
		if value, ok := values[p.Name+"."+d.Name]; ok {
			given[d.Name] = value
		}
	}
	return txnproto.NewParams(p.Name, p.Params, given)
}

// grantingOf returns the policy that a protocol's parameters select, or nil.
func grantingOf(p *txnproto.Protocol, values map[string]string) *policy.Policy {
	for _, d := range p.Params {
		if param.SelectsGranting(d) {
			return policy.Named(policy.ForGranting, d.Canonical(cmp.Or(values[p.Name+"."+d.Name], values[d.Name], d.Default)))
		}
	}
	return nil
}

// ProtocolParams validates the parameters of a protocol. The keys of values are OWNER.NAME. The result also carries those
// of the granting policy to the lock manager, under their full names.
func ProtocolParams(p *txnproto.Protocol, values map[string]string) (txnproto.Params, error) {
	given := map[string]string{}
	for key, value := range values { // order: each entry sets a distinct key
		name, own := strings.CutPrefix(key, p.Name+".")
		_, ofPolicy := FindParam(OwnersAmong(All()), key)
		if own && (param.Find(p.Params, name) != nil || ofPolicy == nil) {
			given[name] = value
		}
	}
	if granting := grantingOf(p, values); granting != nil {
		for _, d := range granting.Params {
			key := granting.Name + "." + d.Name
			if value, ok := values[key]; ok {
				given[key] = value
			}
		}
	}
	return txnproto.NewParams(p.Name, p.Params, given)
}
