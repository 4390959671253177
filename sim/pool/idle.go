package pool

import "sync"

// IdleWorkers keeps worker processes between the lists of jobs of one command. A search has dozens of rounds, and a new
// process must first grow its heap and repeat the pilot runs. The zero value is ready to use, and its owner must call Close.
type IdleWorkers struct {
	mu      sync.Mutex
	workers []Executor
}

// borrow returns an idle worker, or a new one. Closing it makes it idle again.
func (w *IdleWorkers) borrow() Executor {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.workers) == 0 {
		return borrowed{NewWorker(), w}
	}
	first := w.workers[0]
	w.workers = w.workers[1:]
	return borrowed{first, w}
}

// Close ends the processes that are idle. Later jobs start new ones.
func (w *IdleWorkers) Close() {
	w.mu.Lock()
	defer w.mu.Unlock()
	var wg sync.WaitGroup
	for _, e := range w.workers {
		wg.Go(e.Close)
	}
	wg.Wait()
	w.workers = nil
}

type borrowed struct {
	Executor
	from *IdleWorkers
}

// Close implements Executor.
func (b borrowed) Close() {
	b.from.mu.Lock()
	defer b.from.mu.Unlock()
	b.from.workers = append(b.from.workers, b.Executor)
}
