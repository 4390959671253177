// The simulator as the page sees it: questions go in, answers come out. One question is
// answered at a time. Of comparisons that wait for their turn only the newest is made, and
// one that takes long ends when a newer one is wanted.

const patience = 700 // milliseconds that an old comparison may go on, or twice as long as the last one took

async function load() {
	const response = await fetch('simulator.bin')
	if (!response.ok) throw new Error(`simulator.bin: ${response.status} ${response.statusText}`)
	const program = response.body.pipeThrough(new DecompressionStream('gzip'))
	return WebAssembly.compileStreaming(new Response(program, {headers: {'Content-Type': 'application/wasm'}}))
}

export class Simulator {
	#module = load()
	#worker
	#ready = false
	#current // the question that is being answered
	#waiting = []
	#timer
	#took = 0 // milliseconds, the last comparison
	#broken // why it cannot be loaded

	constructor() {
		this.#start()
	}

	// broken is why the simulator cannot be loaded, if it cannot: then no question is answered.
	get broken() { return this.#broken }

	get ready() { return this.#ready }

	async #start() {
		this.#ready = false
		this.#worker?.terminate()
		const worker = this.#worker = new Worker('worker.js')
		worker.onmessage = ({data}) => this.#hear(data)
		try {
			worker.postMessage({module: await this.#module})
		} catch (e) {
			this.#broken = e
			for (const q of this.#waiting.splice(0)) q.fail(e)
		}
	}

	// ask returns the answer. News is called with how far the work is: done of total. The
	// answer is undefined when a newer comparison has taken its place.
	ask(question, news) {
		if (this.#broken) return Promise.reject(this.#broken)
		return new Promise((done, fail) => {
			if (question.ask === 'compare') {
				this.#forget()
				if (this.#current?.question.ask === 'compare') {
					clearTimeout(this.#timer)
					this.#timer = setTimeout(() => this.#end(), Math.max(0, this.#current.begun + Math.max(patience, 2 * this.#took) - Date.now()))
				}
			}
			this.#waiting.push({question, news, done, fail})
			this.#next()
		})
	}

	// stop ends the comparison that is being made, and forgets the one that waits.
	stop() {
		this.#forget()
		this.#end()
	}

	// forget answers the comparisons that wait with nothing.
	#forget() {
		const old = this.#waiting.filter(q => q.question.ask === 'compare')
		this.#waiting = this.#waiting.filter(q => !old.includes(q))
		for (const q of old) q.done()
	}

	// end ends what is being answered. The simulator begins anew: nothing else ends a run.
	#end() {
		clearTimeout(this.#timer)
		if (!this.#current) return
		this.#current.done()
		this.#current = undefined
		this.#start()
	}

	#next() {
		if (!this.#ready || this.#current || this.#waiting.length === 0) return
		this.#current = this.#waiting.shift()
		this.#current.begun = Date.now()
		this.#worker.postMessage({question: JSON.stringify(this.#current.question)})
	}

	#hear({text, last, ended}) {
		const current = this.#current
		if (ended) {
			this.#current = undefined
			current?.fail(new Error('the simulator crashed and was restarted'))
			this.#start()
			return
		}
		const answer = JSON.parse(text)
		if (!last) {
			current?.news?.(answer.done, answer.total)
			return
		}
		clearTimeout(this.#timer)
		this.#ready = true
		this.#current = undefined
		if (current?.question.ask === 'compare') this.#took = Date.now() - current.begun
		if (answer.error) current.fail(new Error(answer.error))
		else current?.done(answer)
		this.#next()
	}
}
