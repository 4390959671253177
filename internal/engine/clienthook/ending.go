package clienthook

// EndObserver is implemented by programs whose workload depends on which requests have ended.
type EndObserver interface {
	// RequestEnded is called when the client knows the final outcome of the program's request.
	RequestEnded(committed bool)
}
