package workloads

import (
	"iter"

	"interleave/txnproto"
)

// coroutine runs the function of a FuncWorkload, for one attempt after another. Reusing it
// saves creating a goroutine and growing its stack for each.
type coroutine struct {
	program *funcProgram // whose attempt it runs
	resume  func() (txnproto.Step, bool)
	stop    func()
}

// coroutinePool holds at most as many coroutines as attempts have been open at once.
type coroutinePool struct{ all, idle []*coroutine }

// get returns a coroutine that starts p's attempt when it is resumed.
func (cp *coroutinePool) get(p *funcProgram) *coroutine {
	var c *coroutine
	if n := len(cp.idle) - 1; n >= 0 {
		c, cp.idle = cp.idle[n], cp.idle[:n]
	} else {
		c = &coroutine{}
		c.resume, c.stop = iter.Pull(c.loop)
		cp.all = append(cp.all, c)
	}
	c.program = p
	return c
}

// put takes back a coroutine whose attempt has ended. Once no attempt is open, no coroutine
// remains, so a workload whose programs have all finished needs no Close.
func (cp *coroutinePool) put(c *coroutine) {
	c.program.coroutine, c.program = nil, nil
	if cp.idle = append(cp.idle, c); len(cp.idle) == len(cp.all) {
		cp.close()
	}
}

// close ends all coroutines, and unwinds the attempts that they are running.
func (cp *coroutinePool) close() {
	for _, c := range cp.all {
		c.stop()
		if p := c.program; p != nil {
			p.coroutine, p.finished = nil, true
		}
	}
	cp.all, cp.idle = cp.all[:0], cp.idle[:0]
}

func (c *coroutine) loop(yield func(txnproto.Step) bool) {
	for yield(c.attempt(yield)) {
	}
}

// abandoned is the panic that unwinds a function.
type abandoned struct{}

// attempt runs the function once, and returns the step that ends the transaction.
func (c *coroutine) attempt(yield func(txnproto.Step) bool) (end txnproto.Step) {
	defer func() {
		if r := recover(); r != nil {
			if _, ok := r.(abandoned); !ok {
				panic(r)
			}
			end = txnproto.StepRollback
		}
	}()
	tx := &c.program.tx
	tx.yield = yield
	if err := c.program.gen.w.Body(tx); err != nil {
		return txnproto.StepRollback
	}
	tx.flush()
	return txnproto.StepCommit
}
