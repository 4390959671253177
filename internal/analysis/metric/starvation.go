package metric

// StarvationFactor gives the default of starvation-after: a request is starved if its response time exceeds this
// multiple of its class's uncontended latency. The factor exceeds the default number of clients, so that waiting
// behind all of them in a fair queue is not starvation.
const StarvationFactor = 50
