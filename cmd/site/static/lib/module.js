// Downloads and compiles the builds of the simulator. All workers share the compiled modules.

import {catalog} from './catalog.js'
import {unpack} from './unpack.js'

/**
 * The builds are described in package site.
 * @typedef {'core' | 'schedule' | 'full'} Build
 */

/** @typedef {(fraction: number) => void} Listener */

/** @type {Map<Build, {module: Promise<WebAssembly.Module>, listeners: Set<Listener>}>} */
const downloads = new Map()

/**
 * Returns a compiled build. If the download fails, the next call repeats it.
 * @param {Build} build
 * @param {Listener} onProgress
 */
export function loadBuild(build, onProgress) {
	let download = downloads.get(build)
	if (!download) {
		/** @type {Set<Listener>} */
		const listeners = new Set()
		download = {module: compile(catalog.module, listeners), listeners}
		download.module.catch(() => downloads.delete(build)).finally(() => listeners.clear())
		downloads.set(build, download)
	}
	download.listeners.add(onProgress)
	return download.module
}

/**
 * @param {import('./api.js').Download} file
 * @param {Set<Listener>} listeners
 */
async function compile({name, bytes}, listeners) {
	const response = await fetch(name)
	if (!response.ok || !response.body) throw new Error(`${name}: ${response.status} ${response.statusText}`)
	let received = 0
	const counter = new TransformStream({
		transform(chunk, out) {
			received += chunk.length
			for (const listener of listeners) listener(received / bytes)
			out.enqueue(chunk)
		},
	})
	return WebAssembly.compile(await unpack(response.body.pipeThrough(counter)))
}
