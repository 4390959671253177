// The decoder of the format in which the WebAssembly module is stored; see pack.go.

const maxOperandBytes = 5

/**
 * A stream as pack.go describes it, with the decoder's position in it and its last operand.
 * @typedef {object} Stream
 * @property {number} context
 * @property {number} mask
 * @property {boolean} delta
 * @property {boolean} table
 * @property {number} size
 * @property {number} at
 * @property {Uint8Array} previous
 */

/**
 * Returns the module in a stream of packed bytes.
 * @param {ReadableStream<BufferSource>} body
 */
export async function unpack(body) {
	const packed = new Uint8Array(await new Response(body.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer())
	let at = packed.indexOf(10) + 1
	/** @type {Stream[][]} */
	const parts = JSON.parse(new TextDecoder().decode(packed.subarray(0, at)))
	const module = new Uint8Array(packed.length - at)
	let end = 0
	for (const streams of parts) {
		const start = end
		for (const stream of streams) {
			stream.at = at
			stream.previous = new Uint8Array(maxOperandBytes)
			at += stream.size
			end += stream.size
		}
		merge(packed, streams, module.subarray(start, end))
	}
	return module
}

/**
 * Reverses split in pack.go.
 * @param {Uint8Array} packed
 * @param {Stream[]} streams
 * @param {Uint8Array} out
 */
function merge(packed, [main, ...others], out) {
	let from = main.at, to = 0, recent = 0

	/** @param {Stream} s */
	function copyOperand(s) {
		let value = 0
		for (let i = 0, b = 0x80; b >= 0x80 && i < maxOperandBytes && to < out.length; i++) {
			b = out[to++] = (packed[s.at++] + s.previous[i]) & 0xff
			if (s.delta) s.previous[i] = b
			value |= (b & 0x7f) << 7 * i
		}
		return value
	}

	const byLastByte = Array.from({length: 256}, (_, b) => others.filter(s => (s.context & 0xff) === b))
	while (to < out.length) {
		const b = out[to++] = packed[from++]
		recent = recent << 8 | b
		const candidates = byLastByte[b]
		for (let i = 0; i < candidates.length; i++) {
			const s = candidates[i]
			if ((recent & s.mask) !== s.context) continue
			const value = copyOperand(s)
			if (s.table) for (let n = 0; n <= value && to < out.length; n++) copyOperand(s)
			break
		}
	}
}
