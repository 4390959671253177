// A minimal virtual DOM. A view describes its whole content with h, and render changes only what differs from the last
// description, so focus, selection and scroll positions survive.

/**
 * Props are attributes, with these exceptions:
 * - onclick and the like are event handlers;
 * - value, checked and innerHTML are properties, and innerHTML is only for markup that Go has made;
 * - key, or else id, identifies an element among its siblings, and an element without either is identified by position;
 * - ref is called with the element when it is created.
 * An attribute is omitted if it is undefined, null or false, except that an ARIA attribute can be "false".
 * @typedef {{[name: string]: unknown} & {[name: `on${string}`]: ((event: any) => unknown) | undefined}
 *   & {ref?: (element: any) => void}} Props
 */

/** VNode describes an element. It is a class, so that no value from JSON can pass for one. */
export class VNode {
	/**
	 * @param {string} tag
	 * @param {Props} props
	 * @param {(VNode | string)[]} children
	 */
	constructor(tag, props, children) {
		this.tag = tag
		this.props = props
		this.children = children
	}
}

/** @typedef {VNode | string | number | boolean | null | undefined | Children} Child */
/** @typedef {Child[]} Children */
/** @typedef {{vnode: VNode | string, node: Element | Text}} Mounted */

/**
 * Describes an element. A child that is a boolean, null or undefined shows nothing.
 * @param {string} tag
 * @param {Props} props
 * @param {Child[]} children
 * @returns {VNode}
 */
export const h = (tag, props = {}, ...children) => new VNode(tag, props, flatten(children))

/**
 * Makes the content of an element match a description.
 * @param {Element} parent
 * @param {Child[]} children
 */
export const render = (parent, ...children) => updateChildren(parent, flatten(children))

/**
 * Returns the message of a caught value.
 * @param {unknown} error
 */
export const messageOf = error => error instanceof Error ? error.message : String(error)

/**
 * An absent child becomes empty text, so that its siblings keep their positions.
 * @param {Child} child
 * @returns {(VNode | string)[]}
 */
function flatten(child) {
	if (Array.isArray(child)) return child.flatMap(flatten)
	if (child === null || child === undefined || typeof child === 'boolean') return ['']
	return [child instanceof VNode ? child : String(child)]
}

/** @type {WeakMap<Element, Mounted[]>} */
const mountedChildren = new WeakMap()

/**
 * @param {VNode | string} vnode
 * @param {number} position
 */
const identity = (vnode, position) => typeof vnode === 'string' ? `${position}` : `${vnode.tag} ${vnode.props.key ?? vnode.props.id ?? `#${position}`}`

/**
 * @param {Element} parent
 * @param {(VNode | string)[]} vnodes
 */
function updateChildren(parent, vnodes) {
	const before = mountedChildren.get(parent) ?? []
	const reusable = new Map(before.map((child, i) => [identity(child.vnode, i), child]))
	const children = vnodes.map((vnode, i) => {
		const old = reusable.get(identity(vnode, i))
		reusable.delete(identity(vnode, i))
		return {vnode, node: update(parent, vnode, old)}
	})
	const kept = new Set(children.map(child => child.node))
	for (const {node} of before) if (!kept.has(node)) node.remove()
	let next = parent.firstChild
	for (const {node} of children) {
		if (node === next) next = node.nextSibling
		else parent.insertBefore(node, next)
	}
	mountedChildren.set(parent, children)
}

/**
 * Returns the node of a description: the old one after any changes, or a new one.
 * @param {Element} parent
 * @param {VNode | string} vnode
 * @param {Mounted} [old]
 * @returns {Element | Text}
 */
function update(parent, vnode, old) {
	if (old?.vnode === vnode) return old.node
	if (typeof vnode === 'string') {
		return old?.node instanceof Text ? Object.assign(old.node, {data: vnode}) : new Text(vnode)
	}
	const namespace = vnode.tag === 'svg' ? 'http://www.w3.org/2000/svg' : parent.namespaceURI
	const element = old?.node instanceof Element ? old.node : document.createElementNS(namespace, vnode.tag)
	const oldProps = typeof old?.vnode === 'object' ? old.vnode.props : {}
	const {props} = vnode
	for (const name of Object.keys({...oldProps, ...props})) {
		if (props[name] !== oldProps[name]) setProp(element, name, props[name])
	}
	if (props.innerHTML === undefined) updateChildren(element, vnode.children)
	setControlState(element, props, oldProps)
	if (!old) props.ref?.(element)
	return element
}

/**
 * @param {Element} element
 * @param {string} name
 * @param {unknown} value
 */
function setProp(element, name, value) {
	if (['key', 'ref', 'checked'].includes(name) || name === 'value' && element.localName !== 'option') return
	if (name === 'innerHTML') {
		element.innerHTML = String(value ?? '')
		mountedChildren.delete(element)
	} else if (name.startsWith('on')) {
		Reflect.set(element, name, value ?? null)
	} else if (value === undefined || value === null || value === false && !name.startsWith('aria-')) {
		element.removeAttribute(name)
	} else {
		element.setAttribute(name, value === true && !name.startsWith('aria-') ? '' : String(value))
	}
}

/**
 * Sets value and checked. This comes last, because a select needs its options and a slider its range. Text that the
 * user is typing stays until the description has another value.
 * @param {Element} element
 * @param {Props} props
 * @param {Props} oldProps
 */
function setControlState(element, {value, checked}, oldProps) {
	if (checked !== undefined) Reflect.set(element, 'checked', checked)
	if (value === undefined || element.matches('input:focus, textarea:focus') && value === oldProps.value) return
	if (Reflect.get(element, 'value') !== String(value)) Reflect.set(element, 'value', value)
}
