package transport

import (
	"fmt"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/engine/policies"
	"interleave/workloads"
)

// Plan is what every process must know of a run. It names no file.
type Plan struct {
	Protocol       string
	Params         map[string]string // by their full names
	Workload       string
	WorkloadParams map[string]string
	Clients        int
	OpenLoop       bool // the clients share one generator of requests
	Seed           rng.Seed

	Nodes     int
	Replicas  [][]int // the nodes of each shard, its leader first
	Placement string
	// Network and Fsync are the delays that are added to each message and to each log write.
	Network, Fsync Delay
	NoSync         bool // the logs are written, but not synced

	LogBatch, RPCsInFlight int
	ElectionTimeout, Lease time.Duration
}

// Delay is a distribution that gob can send.
type Delay struct{ rng.Dist }

// GobEncode implements gob.GobEncoder.
func (d Delay) GobEncode() ([]byte, error) { return d.MarshalText() }

// GobDecode implements gob.GobDecoder.
func (d *Delay) GobDecode(data []byte) error { return d.UnmarshalText(data) }

// Database is the protocol and the data that a Plan names. It implements txnproto.Sharding. Its workload is not safe
// for concurrent use.
type Database struct {
	storage.Placement
	Plan     *Plan
	Protocol *txnproto.Protocol
	Params   txnproto.Params
	Workload txnproto.Workload
}

// NewDatabase looks up the protocol and creates the workload, in the registries of this process.
func (p *Plan) NewDatabase() (*Database, error) {
	protocol, known := txnproto.ProtocolNamed(p.Protocol)
	if !known {
		return nil, fmt.Errorf("protocol: %q is not registered", p.Protocol)
	}
	params, err := policies.ProtocolParams(protocol, p.Params)
	if err != nil {
		return nil, err
	}
	generators := p.Clients
	if p.OpenLoop {
		generators = 1
	}
	workload, err := workloads.New(p.Workload, p.WorkloadParams, generators)
	if err != nil {
		return nil, err
	}
	if w, ok := workload.(interface{ SetClients(n int) }); ok {
		w.SetClients(p.Clients)
	}
	placement, err := storage.Place(workload, p.Placement, len(p.Replicas))
	return &Database{placement, p, protocol.Under(params), params, workload}, err
}

// Shards returns the number of shards.
func (db *Database) Shards() int { return len(db.Plan.Replicas) }

// RowBytes returns the declared size of n rows.
func (db *Database) RowBytes(n int) int { return n * db.Workload.ValueBytes() }
