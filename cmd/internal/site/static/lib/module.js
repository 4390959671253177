// The simulator's WebAssembly module. It is downloaded and compiled once, and all workers share it.

import {catalog} from './catalog.js'

/** @typedef {{kind: 'progress', fraction: number} | {kind: 'module', module: WebAssembly.Module} | {kind: 'failure', reason: string}} LoaderMessage */

/**
 * Downloads the module. A compiled one cannot be passed to another origin, so asBytes leaves it as a Uint8Array.
 * @param {import('./api.js').FileInfo & {build: string, asBytes?: boolean}} request
 * @param {(fraction: number) => void} onProgress
 * @returns {Promise<WebAssembly.Module>}
 */
export async function runLoader(request, onProgress) {
	const loader = new Worker('loader.js', {type: 'module'})
	loader.postMessage(request)
	try {
		return await new Promise((resolve, reject) => {
			loader.addEventListener('error', () => reject(new Error('loader.js does not start')))
			loader.addEventListener('message', (/** @type {MessageEvent<LoaderMessage>} */ {data}) => {
				if (data.kind === 'progress') onProgress(data.fraction)
				else if (data.kind === 'module') resolve(data.module)
				else reject(new Error(data.reason))
			})
		})
	} finally {
		loader.terminate()
	}
}

/** SharedModule dispatches the event "change" whenever its progress changes. */
class SharedModule extends EventTarget {
	/** @type {number | undefined} the fraction that has arrived, from the start of the download to the end of compilation */
	progress
	/** @type {Promise<WebAssembly.Module> | undefined} */
	#module

	/** Returns the compiled module. If that fails, the next call tries again. */
	load() {
		this.#module ??= this.#download().catch(error => {
			this.#module = undefined
			throw error
		})
		return this.#module
	}

	/** @returns {Promise<WebAssembly.Module>} */
	async #download() {
		this.#setProgress(0)
		try {
			return await runLoader({...catalog.module, build: catalog.build}, fraction => this.#setProgress(fraction))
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
