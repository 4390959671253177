// Downloads the site's files. A download ends with the file of this page's build, or with an error, after which the
// next call makes a new request.

import {messageOf} from './dom.js'

/** A browser waits indefinitely for a stalled connection. */
const idleTimeoutMs = 30_000

/** @type {Record<string, number>} by path; see checksumsOf in package site. Only the static site's index.html has them. */
const checksums = JSON.parse(document.getElementById('checksums')?.textContent ?? '{}')

/** @type {Map<string, number>} by path, the requests since the last one that succeeded */
const attempts = new Map()

/** UpdatedError says that the server has another build than this page. */
export class UpdatedError extends Error {
	constructor() { super('the site has been updated since this page was opened') }
}

/** StatusError says that the server has answered with an error. */
export class StatusError extends Error {
	/**
	 * @param {string} path
	 * @param {Response} response
	 */
	constructor(path, {status, statusText}) {
		super(`${path}: ${status} ${statusText}`)
		this.status = status
	}
}

/**
 * Returns what a promise does, unless that takes too long.
 * @template T
 * @param {string} path is named in the error
 * @param {Promise<T>} promise
 * @returns {Promise<T>}
 */
export function inTime(path, promise) {
	return new Promise((resolve, reject) => {
		const timer = setTimeout(() => reject(new Error(`${path}: the download has stalled`)), idleTimeoutMs)
		promise.then(resolve, reject).finally(() => clearTimeout(timer))
	})
}

/**
 * Returns a file and its checksum, which is FNV-1a. A browser has no hash function for a page without HTTPS.
 * @param {string} path
 * @param {(bytes: number) => void} [onProgress]
 */
async function request(path, onProgress) {
	// The query keeps a cache from answering with the file of another build, with an error, or with a stalled request.
	const attempt = attempts.get(path) ?? 0, query = `?v=${checksums[path] ?? ''}${attempt ? `&retry=${Date.now()}` : ''}`
	attempts.set(path, attempt + 1)
	const controller = new AbortController(), chunks = []
	let received = 0, checksum = 0x811c9dc5
	try {
		const cache = path in checksums ? 'default' : 'no-cache'
		const response = await inTime(path, fetch(path + query, {signal: controller.signal, cache, priority: onProgress ? 'low' : 'auto'}))
		if (!response.ok || !response.body) throw new StatusError(path, response)
		for (const reader = response.body.getReader(); ;) {
			const {value: chunk} = await inTime(path, reader.read())
			if (!chunk) return {file: new Blob(chunks), checksum: checksum >>> 0}
			for (let i = 0; i < chunk.length; i++) checksum = Math.imul(checksum ^ chunk[i], 0x01000193)
			chunks.push(chunk)
			received += chunk.length
			onProgress?.(received)
		}
	} catch (error) {
		controller.abort()
		throw error instanceof TypeError ? new Error(`${path}: the connection has failed`) : error
	}
}

/**
 * Reports whether the server's index.html expects another version of a file than this page does.
 * @param {string} path
 */
const isUpdated = path => request('index.html').then(({file}) => file.text())
	.then(page => page.includes('id="checksums"') && !page.includes(`"${path}":${checksums[path]}`), () => false)

/**
 * Returns a file of the site.
 * @param {string} path
 * @param {(bytes: number) => void} [onProgress] is for a large file
 */
export async function fetchFile(path, onProgress) {
	const {file, checksum} = await request(path, onProgress)
	if (path in checksums && checksum !== checksums[path]) {
		throw await isUpdated(path) ? new UpdatedError() : new Error(`${path} is incomplete or damaged`)
	}
	attempts.delete(path)
	return file
}

/** @type {Map<string, Promise<string>>} */
const texts = new Map()

/**
 * Returns a text file of the site, which the page keeps in case the network goes.
 * @param {string} path
 */
export function fetchText(path) {
	const text = texts.get(path) ?? fetchFile(path).then(file => file.text())
	texts.set(path, text)
	text.catch(() => texts.delete(path))
	return text
}

/**
 * @param {string} path
 * @returns {Promise<any>}
 */
export const fetchJSON = async path => JSON.parse(await fetchText(path))

/**
 * Returns the sentences for something that has failed to load.
 * @param {string} subject
 * @param {unknown} error
 */
export const cannotLoad = (subject, error) => `${subject} cannot be loaded (${messageOf(error)}). ` +
	(error instanceof UpdatedError ? 'Reload the page.' : 'Check the connection and try again.')
