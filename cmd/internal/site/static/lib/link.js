// The part of the address after the #. Package weblink reads and writes the same syntax.

import {catalog} from './catalog.js'

/**
 * Removes the hash from the name of each protocol in a file that this server has. The link's digest tells whether its
 * code still does the same. Any other protocol keeps its hash, so that the simulator can say how to supply the file.
 * @param {[name: string, value: string]} field
 * @returns {[name: string, value: string]}
 */
function withoutHashes([name, value]) {
	const known = (/** @type {string} */ protocol) => catalog.protocols.some(other => other.name === protocol)
	return [name, name === 'protocol' ? value.replace(/([^,@]+)@[\da-f]{12}/g, (whole, protocol) => known(protocol) ? protocol : whole) : value]
}

/** Link is an immutable list of fields. A name can occur several times. */
export class Link {
	/** @readonly */
	fields

	/** @param {string | [name: string, value: string][]} source a whole address, the part after its #, or fields */
	constructor(source = []) {
		this.fields = typeof source === 'string' ? [...new URLSearchParams(source.replace(/^[^#]*#/, '').replaceAll('&amp;', '&'))].map(withoutHashes) : source
	}

	/** @param {string} name */
	getAll(name) { return this.fields.filter(field => field[0] === name).map(field => field[1]) }

	/**
	 * Returns the last value of a field, or "".
	 * @param {string} name
	 */
	get(name) { return this.getAll(name).at(-1) ?? '' }

	/**
	 * Returns the link with other values of a field, in the same position. Empty values are omitted.
	 * @param {string} name
	 * @param {string[]} values
	 */
	with(name, ...values) {
		const position = this.fields.findIndex(field => field[0] === name)
		/** @type {[string, string][]} */
		const added = values.filter(Boolean).map(value => [name, value])
		const others = this.without(name).fields
		return new Link(others.toSpliced(position < 0 ? others.length : position, 0, ...added))
	}

	/**
	 * Is like with, for a change of the runs. The digest no longer applies. The version only stays as the source of the
	 * defaults, if it is not the current one.
	 * @param {string} name
	 * @param {string[]} values
	 */
	withSetting(name, ...values) {
		const version = this.get('version')
		const link = version && version !== catalog.version && !this.get('defaults') ? this : this.without('version')
		return link.without('digest').with(name, ...values)
	}

	/** @param {string[]} names */
	without(...names) { return new Link(this.fields.filter(field => !names.includes(field[0]))) }

	/**
	 * Returns a field that counts from 1 as an index, or undefined if it is no such number.
	 * @param {string} name
	 */
	getIndex(name) { return /^[1-9]\d{0,8}$/.test(this.get(name)) ? Number(this.get(name)) - 1 : undefined }

	/**
	 * @param {string} name
	 * @param {number | undefined} index
	 */
	withIndex(name, index) { return this.with(name, index === undefined ? '' : String(index + 1)) }

	/**
	 * Returns a short text from which changedBy makes another link. It is empty if the two differ only in their order.
	 * @param {Link} other
	 */
	changesTo(other) {
		const names = new Set([...other.fields, ...this.fields].map(([name]) => name))
		const changed = [...names].filter(name => JSON.stringify(this.getAll(name)) !== JSON.stringify(other.getAll(name)))
		const removed = changed.filter(name => other.getAll(name).length === 0)
		return [String(new Link(other.fields.filter(([name]) => changed.includes(name)))), ...removed].filter(Boolean).join('&')
	}

	/** @param {string} changes a result of changesTo */
	changedBy(changes) {
		const given = new Link(changes)
		return given.fields.reduce((link, [name]) => link.with(name, ...given.getAll(name)), /** @type {Link} */ (this))
	}

	toString() {
		// An apostrophe would end a link that is quoted for a shell.
		const encode = (/** @type {string} */ value) => encodeURIComponent(value.toWellFormed())
			.replace(/%2C|%3A|%3D/g, decodeURIComponent).replaceAll('%20', '+').replaceAll("'", '%27')
		return this.fields.map(([name, value]) => `${name}=${encode(value)}`).join('&')
	}

	/** @returns {string} the link as the target of an anchor */
	get href() { return `#${this}` }
}
