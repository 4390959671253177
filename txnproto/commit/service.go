package commit

import (
	"strconv"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// ServiceType declares processes that belong to no shard, such as a sequencer or log servers; see
// Protocol.Services. Each runs on a machine of its own, with one CPU and a log disk.
type ServiceType struct {
	// Name consists of lower-case letters and hyphens. Several instances are numbered from 1, in reports
	// and in fault targets such as service=log2.
	Name  string
	Count int
	// Spread places the instances in different zones, in turn: the zone that is best for the clients, and then those
	// nearest to it. Otherwise all are in that one zone.
	Spread bool
	// Failover is what replaces an instance that fails. By default nothing does.
	Failover Failover
	// CPU, if set, is the CPU time of every message, in place of MessageType.CPU.
	CPU *rng.Dist
	// New creates an instance, at startup and after each crash.
	New func(ServiceEnv) Service
}

// ServiceNames returns the name of each instance of types, in the order of ServiceAddress.
func ServiceNames(types []ServiceType) []string {
	var names []string
	for _, t := range types {
		for i := range t.Count {
			if t.Count == 1 {
				names = append(names, t.Name)
			} else {
				names = append(names, t.Name+strconv.Itoa(i+1))
			}
		}
	}
	return names
}

// ServiceAddress returns Message.To for the i-th instance of all of a protocol's services, counted from 0
// in the order of their declaration. Roles reach it with Network.Send, and drivers with Session.SendOutOfBand.
func ServiceAddress(i int) txnproto.ShardID { return Client - 1 - txnproto.ShardID(i) }

// ServiceIndex is the inverse of ServiceAddress. It is negative for a shard and for Client.
func ServiceIndex(address txnproto.ShardID) int { return int(Client - 1 - address) }

// Service is one instance of a ServiceType, until it crashes. The engine calls it serially. Its messages
// can be lost, duplicated and reordered, and can reach a later instance at the same address.
type Service interface {
	// Start is the first call. records are those on its disk, oldest first.
	Start(records []Payload)
	// Receive handles a message, once the CPU has served it.
	Receive(m *Message)
}

// Durable is implemented by services that write records.
type Durable interface {
	// Logged reports that r is synced. Records are reported in the order in which they were written.
	Logged(r Payload)
}

// Drainer is implemented by services that hold committed writes for the shards. A run's final state is
// checked only when all that are up have drained.
type Drainer interface {
	Drained() bool
}

// ServiceEnv is the engine as a service sees it. Only the engine implements it, so methods may be added.
type ServiceEnv interface {
	ServiceNetwork
	ServiceMachine
	// Setting returns the controller and its parameters.
	Setting() Setting
	// Stats returns the service's counters, which survive a crash.
	Stats() *txnproto.ControlStats
	// Shards is the number of shards, and ShardOf the one that holds k.
	Shards() int
	ShardOf(k txnproto.Key) txnproto.ShardID
	// PutBytes is the size of one write, for Payload.Bytes.
	PutBytes() int
}

// ServiceNetwork connects a service to shards, clients and other services.
type ServiceNetwork interface {
	// Address is the service's own.
	Address() txnproto.ShardID
	// Send sends m once. A message for a Client must have its Tx, and be OutOfBand. One for a shard goes to
	// the node that has last sent one from that shard, so a new leader must speak first; each of its Puts
	// costs that node the CPU time of an operation.
	Send(m Message)
	// MayFail and Timeout are as in Network.
	MayFail() bool
	Timeout() time.Duration
}

// ServiceMachine is a service's clock, CPU and disk.
type ServiceMachine interface {
	// Restarts counts the crashes of this machine.
	Restarts() int
	// Now is the virtual time.
	Now() event.Time
	// After schedules Timed.Timer(arg), unless the service crashes first.
	After(d time.Duration, arg uint64)
	// Charge uses the CPU for w, at --cpu-check and --cpu-step. What the current call sends from now on
	// leaves when that is done.
	Charge(w txnproto.Work)
	// Append writes r to the disk, with group commit. r is not copied, and must not change afterwards. A
	// crash loses the records that are not synced.
	Append(r Payload)
	// Checkpoint is Append for a record that replaces all earlier ones once it is synced.
	Checkpoint(r Payload)
}
