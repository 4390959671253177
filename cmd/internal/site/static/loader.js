// The script of the web worker that downloads and compiles the simulator for lib/module.js. Unpacking would freeze the
// page, and needs large buffers, which end with this worker.

import {messageOf} from './lib/dom.js'
import {unpack} from './lib/unpack.js'

/** @param {import('./lib/module.js').LoaderMessage} message */
const send = message => postMessage(message)

/** A browser waits indefinitely for a stalled connection. The page ends this worker after a failure, and can try again. */
const idleTimeoutMs = 30_000

const startIdleTimer = () => setTimeout(() => send({kind: 'failure', reason: 'the download has stalled'}), idleTimeoutMs)

/** @param {import('./lib/api.js').FileInfo & {build: string}} file */
async function download({name, bytes, build}) {
	// The query keeps a cache from answering with the module of an earlier version of the site.
	const response = await fetch(`${name}?build=${build}`, {priority: 'low'})
	if (!response.ok || !response.body) throw new Error(`${name}: ${response.status} ${response.statusText}`)
	let received = 0, idleTimer = startIdleTimer()
	const percent = () => Math.floor(100 * received / bytes)
	const counter = new TransformStream({
		transform(chunk, out) {
			clearTimeout(idleTimer)
			idleTimer = startIdleTimer()
			const before = percent()
			received += chunk.length
			if (percent() > before) send({kind: 'progress', fraction: received / bytes}) // Each message redraws a view.
			out.enqueue(chunk)
		},
		flush: () => clearTimeout(idleTimer),
	})
	return unpack(response.body.pipeThrough(counter)).catch(error => {
		// Browsers report both a broken connection and invalid gzip vaguely. A RangeError is a lack of memory.
		throw error instanceof RangeError ? error : new Error(`${name} is incomplete or damaged`)
	})
}

addEventListener('message', async ({data}) => {
	try {
		const bytes = await download(data)
		send({kind: 'module', module: data.asBytes ? bytes : await WebAssembly.compile(bytes)})
	} catch (error) {
		send({kind: 'failure', reason: messageOf(error)})
	}
})
