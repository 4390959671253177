package workloads

import (
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// The methods in this file implement dedicated.Workload, for the setting dedicated-clients.

// Dedicate replaces Class, so that each client runs only one class. A workload that embeds FuncWorkload supports
// --dedicated-clients if it also has a method ClassWeights() []float64, which returns the weight of each class.
func (w *FuncWorkload) Dedicate(classOfClient []txnproto.ClassID) {
	w.Class = func(c txnproto.ClientID, _ uint64, _ *rng.Stream) txnproto.ClassID { return classOfClient[c] }
}

func (w *tpcc) ClassWeights() []float64 { return w.weights }

func (w *smallBank) ClassWeights() []float64 { return w.weights[:len(w.Names)] }

func (w *ycsb) ClassWeights() []float64 { return w.mix.weights }

func (w *ycsb) Dedicate(classOfClient []txnproto.ClassID) { w.classOfClient = classOfClient }

func (w *bank) ClassWeights() []float64 { return []float64{1 - w.audit, w.audit}[:len(w.Classes())] }

func (w *bank) Dedicate(classOfClient []txnproto.ClassID) { w.classOfClient = classOfClient }
