package workloads

import (
	"fmt"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/param"
	"interleave/internal/base/registry"
	"interleave/txnproto"
)

// Info is a workload's entry in the registry.
type Info struct {
	Name, Help string
	Params     []txnproto.Param
	// Clients and Requests are how many a demonstration is made for; 0 is any number.
	Clients, Requests int

	make func(p txnproto.Params, clients int) (txnproto.Workload, error)
	// actions returns all that the transactions may do. It is nil if that is unknown, as for SQL and for other modules.
	actions func(p txnproto.Params) param.Actions
}

var registered = registry.New[Info](registry.Workload)

func init() {
	for _, info := range []Info{ycsbInfo, tpccInfo, smallBankInfo, bankInfo, twoTransfersInfo, queueInfo, hotRowInfo, courseInfo(), retwisInfo()} {
		registered.Add(info.Name, info)
	}
}

// Workloads lists the registered workloads, the built-in ones first.
func Workloads() []Info { return registered.All() }

// Register makes a workload available by name. Call it from an init function. A workload of
// another module replaces a built-in one of the same name. Register panics on any other duplicate
// name. See New for the arguments of create.
//
// A parameter that has the name of a workload flag, such as keys, is set by that flag, and must accept the same
// kind of value.
func Register(info Info, create func(p txnproto.Params, clients int) (txnproto.Workload, error)) {
	info.make, info.actions = create, nil
	registered.Add(info.Name, info)
}

// Find returns the entry named name, or an error that lists the names.
func Find(name string) (Info, error) {
	if w, ok := registered.Find(name); ok {
		return w, nil
	}
	var names []string
	for _, w := range Workloads() {
		names = append(names, w.Name)
	}
	return Info{}, fmt.Errorf("unknown workload %q: want one of %s", name, strings.Join(names, ", "))
}

// Clash is the error for parameters each of which is allowed, and that do not go together.
type Clash struct {
	Params []string
	Err    error
}

// Error implements error.
func (c *Clash) Error() string { return c.Err.Error() }

// Unwrap returns Err.
func (c *Clash) Unwrap() error { return c.Err }

func clashf(params []string, format string, args ...any) error {
	return &Clash{params, message.Errorf(format, args...)}
}

// New returns the workload named name. Parameters not given have their
// defaults. clients is the number of generators that will be made, with ids 0
// to clients-1 (1 for the arrivals of an open loop): new rows get their keys by
// it. The cost does not grow with the number of keys, so New is also the check
// of a setting. The error names the parameter, the value and what is allowed.
func New(name string, given map[string]string, clients int) (txnproto.Workload, error) {
	info, err := Find(name)
	if err != nil {
		return nil, err
	}
	if clients < 1 {
		return nil, fmt.Errorf("workload %s: clients is %d: want at least 1", name, clients)
	}
	p, err := txnproto.NewParams("workload "+name, info.Params, given)
	if err != nil {
		return nil, err
	}
	w, err := info.make(p, clients)
	if err != nil {
		return nil, fmt.Errorf("workload %s: %w", name, err)
	}
	return w, nil
}
