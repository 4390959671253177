// Keeps finished results in memory and in the browser's IndexedDB, so that they survive a reload.

import {catalog} from './catalog.js'

/** The stored results of all views and builds together have at most this many characters. The oldest are evicted. */
const maxStoredLength = 64e6
/** Eviction reads all keys, so it follows a write only after this pause. */
const evictionDelayMs = 1000
/** Some browsers neither open a database nor report an error. */
const openTimeoutMs = 1000

/**
 * @template Value
 * @param {IDBRequest<Value>} request
 * @returns {Promise<Value>}
 */
const answerOf = request => new Promise((resolve, reject) => {
	request.addEventListener('success', () => resolve(request.result))
	request.addEventListener('error', () => reject(request.error))
})

/** @type {Promise<IDBDatabase> | undefined} */
let database
/** @type {Promise<never> | undefined} */
let timeout

/** @param {IDBTransactionMode} mode */
async function openStore(mode) {
	database ??= new Promise((resolve, reject) => {
		if (!catalog.build) throw new Error('the results of an unknown build cannot be told from those of another')
		const request = indexedDB.open('interleave.results')
		// The index has the lengths too, so that eviction need not load the results.
		request.addEventListener('upgradeneeded', () => request.result.createObjectStore('results').createIndex('age', ['time', 'length']))
		answerOf(request).then(resolve, reject)
	})
	timeout ??= new Promise((_, reject) => { setTimeout(reject, openTimeoutMs) })
	// On a busy computer, the database opens after the timeout, and then serves the later calls.
	return (await Promise.race([database, timeout])).transaction('results', mode).objectStore('results')
}

/** @type {number | undefined} */
let evictionTimer

async function evict() {
	evictionTimer = undefined
	const store = await openStore('readwrite'), request = store.index('age').openKeyCursor(null, 'prev')
	let total = 0
	for (let cursor = await answerOf(request); cursor; cursor = await answerOf(request)) {
		const [, length] = /** @type {number[]} */ (cursor.key)
		total += length
		if (total > maxStoredLength) store.delete(cursor.primaryKey)
		cursor.continue()
	}
}

/** A browser may forbid storage, or have no room. The results then last only as long as the page. */
const ignoreFailure = () => undefined

/**
 * SavedResults maps keys to the results that this build of the simulator has computed for them.
 * @template Value must survive a conversion to JSON
 */
export class SavedResults {
	/** @type {Map<string, Value>} */
	#memory = new Map()
	#kind
	#capacity

	/**
	 * @param {string} kind distinguishes its keys from those of other SavedResults
	 * @param {number} capacity the number of results in memory
	 */
	constructor(kind, capacity) {
		this.#kind = kind
		this.#capacity = capacity
	}

	/**
	 * Returns a result if it is in memory.
	 * @param {string} key
	 */
	peek(key) { return this.#memory.get(key) }

	/**
	 * @param {string} key
	 * @returns {Promise<Value | undefined>}
	 */
	async get(key) { return this.peek(key) ?? this.#load(key).catch(ignoreFailure) }

	/**
	 * @param {string} key
	 * @param {Value} value
	 */
	set(key, value) {
		this.hold(key, value)
		this.#store(key, value).catch(ignoreFailure)
	}

	/**
	 * Is like set, but only for as long as the page lasts.
	 * @param {string} key
	 * @param {Value} value
	 */
	hold(key, value) {
		this.#memory.set(key, value)
		const [oldest] = this.#memory.keys()
		if (this.#memory.size > this.#capacity) this.#memory.delete(oldest)
	}

	/** @param {string} key */
	#storedKey(key) { return [catalog.build, this.#kind, key] }

	/** @param {string} key */
	async #load(key) {
		const store = await openStore('readonly'), entry = await answerOf(store.get(this.#storedKey(key)))
		if (entry) this.hold(key, JSON.parse(entry.json))
		return this.peek(key)
	}

	/**
	 * @param {string} key
	 * @param {Value} value
	 */
	async #store(key, value) {
		const store = await openStore('readwrite'), json = JSON.stringify(value)
		evictionTimer ??= setTimeout(() => evict().catch(ignoreFailure), evictionDelayMs)
		store.put({json, time: Date.now(), length: json.length + key.length}, this.#storedKey(key))
		store.transaction.commit() // The page may be about to close.
	}
}
