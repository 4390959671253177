package workloads

import (
	"slices"

	"interleave/internal/base/param"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// Retwis is a clone of Twitter. This is its form in the evaluation of TAPIR (Zhang, Sharma, Szekeres, Krishnamurthy and
// Ports, SOSP 2015), in terms of ycsb. The transactions follow that paper's client, store/benchmark/retwisClient.cc in
// github.com/UWSysLab/tapir, which puts every key that a writing transaction gets.

const retwisClasses = "add-user:5:ops=3,rmw=0.33,update=0.67; follow:15:ops=2,rmw=1; post-tweet:30:ops=5,rmw=0.6,update=0.4; " +
	"load-timeline:50:ops=1-10,read=1"

// retwisSequences has the exact operations of the classes whose fractions would give the right numbers only on average.
var retwisSequences = map[string][]txnproto.OpKind{
	"add-user":   {txnproto.Modify, txnproto.Write, txnproto.Write},
	"post-tweet": {txnproto.Modify, txnproto.Modify, txnproto.Modify, txnproto.Write, txnproto.Write},
}

func retwisInfo() Info {
	// A get is a plain read, and TAPIR's client sorts its keys.
	writes, order := *param.Find(ycsbInfo.Params, "writes"), *param.Find(ycsbInfo.Params, "order")
	writes.Default, order.Default = writesLast, orderByKey
	writes.Needs, order.Needs = nil, nil // Every run has writes, and transactions of several operations.
	keys := keysParam(100_000, rng.MaxKeys)
	keys.Min = 10 // the longest timeline
	return Info{
		Name: "retwis",
		Help: "Retwis, a clone of Twitter, with the four transactions of the TAPIR paper",
		Params: slices.Concat(
			[]txnproto.Param{keys},
			keyParams("uniform"),
			[]txnproto.Param{
				valueBytesParam(1000), opThinkParam("0s"), writes, order,
				*param.Find(ycsbInfo.Params, "txn-shards"), *param.Find(ycsbInfo.Params, "remote"),
			},
			homeParams(),
		),
		make:    newRetwis,
		actions: always(updates),
	}
}

func newRetwis(p txnproto.Params, clients int) (txnproto.Workload, error) {
	w, err := newYCSB(p.For(ycsbInfo.Params).With("classes", retwisClasses), clients)
	if err != nil {
		return nil, err
	}
	classes := w.(*ycsb).mix.classes
	for i := range classes {
		classes[i].sequence = retwisSequences[classes[i].name]
	}
	return w, nil
}
