package sim

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/analysis/collect"
	"interleave/reports/timeline"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// timelineObserver forwards each event to both the collector and the timeline recorder. A run without a timeline
// uses the collector directly.
type timelineObserver struct {
	*collect.Collector
	timeline *timeline.Recorder
	loop     *event.Loop
}

// AttemptEnded implements client.Observer.
func (o *timelineObserver) AttemptEnded(a *client.AttemptRecord) {
	o.Collector.AttemptEnded(a)
	o.timeline.AttemptEnded(a)
}

// RequestEnded implements client.Observer.
func (o *timelineObserver) RequestEnded(r *client.RequestRecord) {
	o.Collector.RequestEnded(r)
	o.timeline.RequestEnded(r)
}

// Waited implements nodes.WaitObserver.
func (o *timelineObserver) Waited(shard txnproto.ShardID, txn txnproto.TxnID, key txnproto.Key, d time.Duration) {
	o.Collector.Waited(shard, txn, key, d)
	o.timeline.Waited(shard, txn, d, o.loop.Now())
}

// WaitedForPlace implements nodes.WaitObserver.
func (o *timelineObserver) WaitedForPlace(shard txnproto.ShardID, txn txnproto.TxnID, begin event.Time, d time.Duration) {
	o.Collector.WaitedForPlace(shard, txn, begin, d)
	o.timeline.WaitedForPlace(shard, txn, begin, d)
}

// Conflicted implements nodes.WaitObserver.
func (o *timelineObserver) Conflicted(shard txnproto.ShardID, txn txnproto.TxnID, key txnproto.Key) {
	o.Collector.Conflicted(shard, txn, key)
	o.timeline.Conflicted(txn, key)
}
