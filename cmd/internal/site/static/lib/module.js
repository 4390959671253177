// The simulator's WebAssembly module. It is downloaded and compiled once, and all workers share it.

import {catalog} from './catalog.js'
import {fetchFile, fetchText, inTime} from './fetch.js'

/** @typedef {{module?: WebAssembly.Module, failure?: string}} LoaderMessage is empty when the loader has started */

/**
 * Downloads a module. A compiled one cannot be passed to another origin, so asBytes leaves it as a Uint8Array.
 * @param {import('./api.js').FileInfo & {asBytes?: boolean}} request
 * @param {(fraction: number) => void} onProgress
 */
export async function runLoader({name, bytes, asBytes}, onProgress) {
	const loader = new Worker('loader.js', {type: 'module'})
	/** @type {() => Promise<LoaderMessage>} */
	const nextMessage = () => new Promise((resolve, reject) => {
		loader.onerror = () => reject(new Error('loader.js does not start'))
		loader.onmessage = ({data}) => resolve(data)
	})
	try {
		await inTime('loader.js', nextMessage())
		let percent = 0
		const file = await fetchFile(name, received => {
			if (Math.floor(100 * received / bytes) === percent) return // Each report redraws a view.
			percent = Math.floor(100 * received / bytes)
			onProgress(received / bytes)
		})
		loader.postMessage({file, asBytes})
		const {module, failure} = await nextMessage()
		if (!module) throw new Error(failure)
		return module
	} finally {
		loader.terminate()
	}
}

/** @typedef {{module: WebAssembly.Module, script: string}} WorkerCode script is a URL in memory, so a new worker needs no network */

/** SharedModule dispatches the event "change" whenever its progress changes. */
class SharedModule extends EventTarget {
	/** @type {number | undefined} the fraction that has arrived, from the start of the download to the end of compilation */
	progress
	/** @type {Promise<WorkerCode> | undefined} */
	#module

	/** Returns the code of a worker. If that fails, the next call tries again. */
	load() {
		this.#module ??= this.#download().catch(error => {
			this.#module = undefined
			throw error
		})
		return this.#module
	}

	/** @returns {Promise<WorkerCode>} */
	async #download() {
		this.#setProgress(0)
		try {
			const scripts = await Promise.all(['wasm_exec.js', 'worker.js'].map(fetchText))
			const module = await runLoader(catalog.module, fraction => this.#setProgress(fraction))
			return {module, script: URL.createObjectURL(new Blob([scripts.join(';\n')], {type: 'text/javascript'}))}
		} finally {
			this.#setProgress(undefined)
		}
	}

	/** @param {number | undefined} progress */
	#setProgress(progress) {
		this.progress = progress
		this.dispatchEvent(new Event('change'))
	}
}

export const sharedModule = new SharedModule()
