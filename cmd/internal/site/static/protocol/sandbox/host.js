// The sandbox of the editor's code: a worker in a frame that has no origin, and whose policy allows no request. It therefore has no
// network, no storage and no native worker. That needs no HTTP header, so any static host will do.
//
// Python can reach the globals of that worker. Its messages are therefore untrusted: they are limited here, shown only as
// text, and never stored.

import {catalog} from '../../lib/catalog.js'
import {cannotLoad, fetchFile, fetchJSON, StatusError} from '../../lib/fetch.js'
import {runLoader} from '../../lib/module.js'

/** @import {WorkerMessage} from '../../lib/simulator.js' */
/** @import {Start as Manifest} from './api.js' */
/** @typedef {WorkerMessage | {kind: 'heartbeat'}} SandboxMessage */

const policy = `default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval' data:; worker-src data:`

const frameDocument = `<!doctype html><meta http-equiv="Content-Security-Policy" content="${policy}"><script>
addEventListener('message', ({data, ports}) => {
	self.worker = new Worker('data:text/javascript,' + encodeURIComponent(data), {type: 'module'})
	self.worker.postMessage(null, [ports[0]])
	self.worker.onerror = () => ports[1].postMessage(null)
}, {once: true})
</script>`

/** The worker interrupts an endless loop itself, unless that is in C or catches the interrupt. */
const maxSilentSeconds = 15
const maxMessagesPerSecond = 1000
/** The limits of a response. They are several times those of a replay. */
const maxResponseLength = 8e6, maxResponseValues = 2e5

/** @param {ReadableStream | Blob} body */
const bytesOf = async body => new Uint8Array(await new Response(body).arrayBuffer())

/**
 * @param {(text: string) => void} onStatus
 * @returns {Promise<Manifest>}
 */
async function fetchManifest(onStatus) {
	for (;;) {
		try {
			return await fetchJSON('python/manifest.json')
		} catch (error) {
			const isBeingBuilt = catalog.nativeHost && error instanceof StatusError && error.status === 503
			if (!isBeingBuilt) throw error
		}
		onStatus('simulate serve is building the editor, which takes a minute or two…')
		await new Promise(resolve => { setTimeout(resolve, 1000) })
	}
}

/** MissingError says that the site was built without the editor's files. */
class MissingError extends Error {}

/**
 * Returns the files of the worker, by name.
 * @param {(text: string) => void} onStatus
 */
async function download(onStatus) {
	const {module, files, missing} = await fetchManifest(onStatus)
	if (missing) throw new MissingError(missing)
	const total = files.reduce((sum, file) => sum + file.bytes, module.bytes)
	let others = 0, fraction = 0, hasFailed = false
	const report = () => hasFailed || onStatus(`Loading Python and the simulator: ${((others + fraction * module.bytes) / 1e6).toFixed(1)} of ${(total / 1e6).toFixed(1)} MB`)
	report()
	return Object.fromEntries(await Promise.all([
		runLoader({...module, asBytes: true}, arrived => {
			fraction = arrived
			report()
		}).then(bytes => ['simulator', bytes]),
		...['wasm_exec.js', 'protocol/sandbox/worker.js'].map(async path => [path.replace(/.*\//, ''), await bytesOf(await fetchFile(path))]),
		...files.map(async ({name, bytes}) => {
			const content = await bytesOf((await fetchFile(`python/${name}.bin`)).stream().pipeThrough(new DecompressionStream('gzip')))
			others += bytes
			report()
			return [name, content]
		}),
	]).catch(error => {
		hasFailed = true // The other downloads go on.
		throw error
	}))
}

/** @type {ReturnType<typeof download> | undefined} is kept, because a worker is replaced after an endless loop */
let downloading

/**
 * Returns a message that is safe to pass on, or a failure in its place.
 * @param {any} message
 * @returns {WorkerMessage}
 */
function checked(message) {
	switch (message.kind) {
	case 'ready': case 'exit': return {kind: message.kind}
	case 'progress': return {kind: 'progress', fraction: Number(message.fraction) || 0}
	case 'failure': return {kind: 'failure', reason: String(message.reason).slice(0, 1000)}
	default: {
		let values = 0
		const isSmall = message.json.length <= maxResponseLength
		const {result, error} = isSmall && JSON.parse(message.json, (_, value) => ++values && value)
		if (!isSmall || values > maxResponseValues) return {kind: 'failure', reason: 'The code has produced more output than this page can show.'}
		return {kind: 'response', json: JSON.stringify(error ? {error: String(error)} : {result})}
	}
	}
}

/**
 * Starts a worker for a Simulator.
 * @param {(message: WorkerMessage) => void} onMessage
 * @param {(text: string) => void} onStatus tells how far the start has got, and gets "" at its end
 */
export function startSandbox(onMessage, onStatus) {
	const frame = Object.assign(document.createElement('iframe'), {hidden: true, srcdoc: frameDocument})
	frame.sandbox.add('allow-scripts')
	const {port1: port, port2} = new MessageChannel(), crashes = new MessageChannel()
	const fail = (/** @type {string} */ reason) => onMessage({kind: 'failure', reason})
	let isEnded = false, isBusy = false, silentSeconds = 0, messages = 0
	const watchdog = setInterval(() => {
		silentSeconds = isBusy && messages === 0 ? silentSeconds + 1 : 0
		messages = 0
		if (silentSeconds >= maxSilentSeconds) fail(`The code has not returned for ${maxSilentSeconds} s: is a loop endless?`)
	}, 1000)
	crashes.port1.addEventListener('message', () => onMessage({kind: 'exit'}))
	port.addEventListener('message', ({data}) => {
		try {
			if (++messages > maxMessagesPerSecond) throw new Error('too many messages')
			if (data.kind === 'heartbeat') return
			isBusy &&= data.kind !== 'response'
			if (data.kind === 'ready') onStatus('')
			onMessage(checked(data))
		} catch {
			fail('The code has interfered with its worker.')
		}
	})

	async function start() {
		const files = await (downloading ??= download(onStatus))
		if (isEnded) return
		onStatus('Starting Python…')
		await new Promise(resolve => {
			frame.addEventListener('load', resolve)
			document.body.append(frame)
		})
		frame.contentWindow?.postMessage(new TextDecoder().decode(files['worker.js']), '*', [port2, crashes.port2])
		port.start()
		crashes.port1.start()
		port.postMessage(files)
	}
	start().catch(error => {
		downloading = undefined
		fail(error instanceof MissingError ? error.message : cannotLoad('The editor', error))
	})
	return {
		/** @param {string} request */
		postMessage(request) {
			isBusy = true
			port.postMessage(request)
		},
		terminate() {
			isEnded = true
			clearInterval(watchdog)
			port.close()
			frame.remove()
			onStatus('')
		},
	}
}
