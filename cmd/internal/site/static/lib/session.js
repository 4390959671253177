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

	/** @param {Value | undefined} value */
	set(value) {
		try {
			window[this.#storage].setItem(this.#key, JSON.stringify(value ?? null))
		} catch {
			// The page works without it.
		}
	}
}
