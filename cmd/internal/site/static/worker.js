// The script of a web worker, which connects lib/simulator.js with command webworker. The first message has the compiled
// WebAssembly module, and each later one a request. lib/module.js puts wasm_exec.js before this script.

/** @param {import('./lib/simulator.js').WorkerMessage} message */
const send = message => postMessage(message)

Object.assign(self, {
	onReady: () => send({kind: 'ready'}),
	onProgress: (/** @type {number} */ fraction) => send({kind: 'progress', fraction}),
	onResponse: (/** @type {string} */ json) => send({kind: 'response', json}),
})

addEventListener('message', async (/** @type {MessageEvent<WebAssembly.Module | string>} */ {data}) => {
	if (typeof data === 'string') {
		serve(data)
		return
	}
	const go = new Go()
	go.exit = () => send({kind: 'exit'})
	try {
		await go.run(await WebAssembly.instantiate(data, go.importObject))
	} catch (error) {
		reportError(error) // A rejected promise would not reach the page.
	}
})
