// Creates and updates elements. All that comes from the broker becomes text nodes or attributes, never markup.
'use strict'

const SVG = ['svg', 'path', 'rect', 'line', 'circle', 'text', 'foreignObject']
const HANDLERS = ['onclick', 'onsubmit', 'onchange', 'oninput']

/** Creates an element. Properties beginning with "on" are handlers, all others attributes; false and null are left out. */
function h (tag, properties, ...children) {
  const element = SVG.includes(tag) ? document.createElementNS('http://www.w3.org/2000/svg', tag) : document.createElement(tag)
  for (const [name, value] of Object.entries(properties ?? {})) {
    if (name.startsWith('on')) element[name] = value
    else if (value !== false && value !== null && value !== undefined) element.setAttribute(name, value === true ? '' : String(value))
  }
  // One by one, since a call takes only so many arguments.
  for (const child of children.flat(Infinity)) {
    if (child !== null && child !== undefined && child !== false) element.append(child)
  }
  return element
}

/** Makes the children of an element equal to the given nodes. Unchanged elements stay, with their focus and input. */
function patch (parent, nodes) {
  const keyed = new Map([...parent.childNodes].filter(child => child.dataset?.key).map(child => [child.dataset.key, child]))
  nodes.forEach((next, index) => {
    const here = parent.childNodes[index] ?? null
    const old = next.dataset?.key ? keyed.get(next.dataset.key) : here
    if (!old || old.nodeName !== next.nodeName || old.dataset?.key !== next.dataset?.key) {
      // An element with a key may be needed at a later index.
      here && !here.dataset?.key && !next.dataset?.key ? here.replaceWith(next) : parent.insertBefore(next, here)
      return
    }
    if (old !== here) parent.insertBefore(old, here)
    if (old.nodeType !== Node.TEXT_NODE) patchElement(old, next)
    else if (old.data !== next.data) old.data = next.data
  })
  while (parent.childNodes.length > nodes.length) parent.lastChild.remove()
}

function patchElement (old, next) {
  for (const { name } of [...old.attributes]) {
    // The user opens and closes details, and an element may have the focus in place of a button that has gone.
    const stays = name === 'open' || (name === 'tabindex' && old === document.activeElement)
    if (!stays && !next.hasAttribute(name)) old.removeAttribute(name)
  }
  for (const { name, value } of next.attributes) {
    if (old.getAttribute(name) !== value) old.setAttribute(name, value)
  }
  HANDLERS.forEach(name => { old[name] = next[name] })
  patch(old, [...next.childNodes])
}

const quiet = (...children) => h('span', { class: 'quiet' }, children)
const section = (title, ...children) => h('section', null, h('h2', null, title), children)
/** By its key, a button never turns into another one under the user's finger. A button whose text changes needs a key of its own. */
const button = (text, onclick, key = text) => h('button', { type: 'button', onclick, 'data-key': `button ${key}` }, text)
const head = (title, ...buttons) => h('div', { class: 'head' }, h('h1', null, title), h('div', { class: 'actions' }, buttons))
const options = (texts, chosen) => Object.entries(texts).map(([value, text]) => h('option', { value, selected: value === chosen }, text))

/** A longer word may break at any letter. The names of Kafka's errors are shorter. */
const LONG_WORD = /\S{41}/

function cellOf ([name, content, kind], row) {
  const cell = h('td', { class: kind, 'data-column': name }, content(row))
  if (LONG_WORD.test(cell.textContent)) cell.classList.add('long')
  return cell
}

/** A table. Each column has a heading, a function that returns a cell's content, and perhaps a class. False stands for no column. */
function table (wanted, rows, keyOf, none = 'None') {
  const columns = wanted.filter(Boolean)
  if (rows.length === 0) return h('p', { class: 'none' }, none)
  return h('div', { class: 'table' }, h('table', null,
    h('thead', null, h('tr', null, columns.map(([name, , kind]) => h('th', { scope: 'col', class: kind }, name)))),
    h('tbody', null, rows.map(row => h('tr', { 'data-key': `row ${keyOf(row)}` }, columns.map(column => cellOf(column, row)))))))
}

const bar = (share, label, isHot) =>
  h('svg', { class: isHot ? 'bar hot' : 'bar', viewBox: '0 0 100 1', preserveAspectRatio: 'none', role: 'img', 'aria-label': label },
    h('rect', { width: Math.max(0, Math.min(100, 100 * share)), height: 1 }))

/** Shows numbers with their names. Each is an array of a name, a value and perhaps a class, or false. */
const figures = (...all) => h('dl', { class: 'figures' },
  all.filter(Boolean).map(([name, value, kind]) => h('div', { class: kind }, h('dt', null, name), h('dd', null, value))))
