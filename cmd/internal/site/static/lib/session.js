// What a browser tab remembers while the user reloads the page or reads the manual, which is another page.

/** Several copies of the site can share an origin. */
const prefix = `interleave ${new URL('.', document.baseURI).pathname} `

/**
 * Memo is one value in the browser's storage. If the browser forbids that, it stays undefined.
 * @template Value must survive a conversion to JSON
 */
export class Memo {
	#key
	#storage

	/**
	 * @param {string} name
	 * @param {'sessionStorage' | 'localStorage'} storage the latter outlasts the tab
	 */
	constructor(name, storage = 'sessionStorage') {
		this.#key = prefix + name
		this.#storage = storage
	}

	/** @returns {Value | undefined} */
	get() {
		try {
			return JSON.parse(window[this.#storage].getItem(this.#key) ?? 'null') ?? undefined
		} catch {
			return undefined
		}
	}

	/**
	 * @param {Value | undefined} value
	 * @returns {boolean} false if the storage is full or forbidden
	 */
	set(value) {
		try {
			if (value === undefined) window[this.#storage].removeItem(this.#key)
			else window[this.#storage].setItem(this.#key, JSON.stringify(value))
			return true
		} catch {
			return false
		}
	}

	/** Returns the names of the values that outlast the tab. */
	static lastingNames() {
		try {
			return Object.keys(localStorage).filter(key => key.startsWith(prefix)).map(key => key.slice(prefix.length))
		} catch {
			return []
		}
	}
}
