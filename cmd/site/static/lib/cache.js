/**
 * Cache is a map of limited size, which evicts its oldest entry.
 * @template Value
 * @extends {Map<string, Value>}
 */
export class Cache extends Map {
	#capacity

	/** @param {number} capacity */
	constructor(capacity) {
		super()
		this.#capacity = capacity
	}

	/**
	 * @param {string} key
	 * @param {Value} value
	 */
	set(key, value) {
		super.set(key, value)
		const [oldest] = this.keys()
		if (this.size > this.#capacity) this.delete(oldest)
		return this
	}
}
