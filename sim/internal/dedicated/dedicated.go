// Package dedicated divides the clients of a closed loop among the transaction classes of a workload, so that each client
// runs only one class.
package dedicated

import (
	"slices"

	"interleave/txnproto"
)

// Workload is a workload whose classes can have their own clients.
type Workload interface {
	// ClassWeights returns the weight of each class, indexed by ClassID.
	ClassWeights() []float64
	// Dedicate fixes the class of each client's requests. It is called before the first generator is created.
	Dedicate(classOfClient []txnproto.ClassID)
}

// Classes returns the number of classes that need a client. It is 0 if w is not a Workload.
func Classes(w txnproto.Workload) (n int) {
	if weighted, ok := w.(Workload); ok {
		for _, weight := range weighted.ClassWeights() {
			if weight > 0 {
				n++
			}
		}
	}
	return n
}

// Assign returns the class of each client. Every class with a weight above 0 gets one client, and the rest are
// apportioned by the Sainte-Laguë method, with ties going to the earlier class.
//
// The clients of a class are consecutive. Zones and warehouses take clients in turn, so each class is then spread over
// them evenly. If the classes took turns too, two classes in two zones would each have a zone to themselves.
//
// REQUIRES: some weight is above 0, and there is a client for each such weight.
func Assign(weights []float64, clients int) (classOfClient []txnproto.ClassID) {
	counts, left := make([]int, len(weights)), clients
	for class, weight := range weights {
		if weight > 0 {
			counts[class] = 1
			left--
		}
	}
	quotient := func(class int) float64 { return weights[class] / float64(2*counts[class]+1) }
	for range left {
		next := slices.IndexFunc(counts, func(n int) bool { return n > 0 })
		for class := range weights {
			if quotient(class) > quotient(next) {
				next = class
			}
		}
		counts[next]++
	}
	for class, n := range counts {
		classOfClient = append(classOfClient, slices.Repeat([]txnproto.ClassID{txnproto.ClassID(class)}, n)...)
	}
	return classOfClient
}
