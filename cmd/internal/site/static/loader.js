// The script of the web worker that unpacks and compiles the simulator for lib/module.js. Unpacking would freeze the
// page, and needs large buffers, which end with this worker.

import {messageOf} from './lib/dom.js'
import {unpack} from './lib/unpack.js'

/** @param {import('./lib/module.js').LoaderMessage} message */
const send = message => postMessage(message)

addEventListener('message', async (/** @type {MessageEvent<{file: Blob, asBytes?: boolean}>} */ {data}) => {
	try {
		const bytes = await unpack(data.file.stream())
		send({module: data.asBytes ? bytes : await WebAssembly.compile(bytes)})
	} catch (error) {
		send({failure: messageOf(error)})
	}
})
send({})
