// Shows the keys, values and headers of messages. The work is in proportion to their size, whatever they hold.
'use strict'

/** Each level indents all lines below it, so the layout of deeply nested JSON would be far larger than the message. */
const DEPTH_MAX = 32
const LAID_OUT_MAX = 2 ** 22

/** The characters in a piece of a long text. */
const PIECE = 4096

/** More characters than a line in a list can show. */
const LINE = 300

const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[[\]{},:]|\s+|[^"[\]{},:\s]+/g

/** Lays JSON out on several lines, without changing a token of it. Any other text stays, and so does JSON past the limits. */
function laidOut (text) {
  try { JSON.parse(text) } catch { return text }
  let [result, depth] = ['', 0]
  const line = () => `\n${'  '.repeat(depth)}`
  for (const [token] of text.matchAll(JSON_TOKEN)) {
    const [opens, closes] = [token === '{' || token === '[', token === '}' || token === ']']
    depth += opens - closes
    result += opens || token === ',' ? token + line() : closes ? line() + token : token === ':' ? ': ' : token.trim()
    if (depth > DEPTH_MAX || result.length > LAID_OUT_MAX) return text
  }
  return result
}

/** The pieces of a long text that get colours. Each token takes an element. */
const COLOURED_PIECES_MAX = 16

/** A string, which a colon makes a name and which the end of the text may cut; a number; or a literal. */
const COLOURED_TOKEN = /("[^"\\]*(?:\\.[^"\\]*)*"?)(\s*:)?|(-?\d[\d.eE+-]*)|true|false|null/g

/** Splits JSON, or its beginning, into texts and coloured elements. Together they have exactly its characters. */
function coloured (json) {
  const parts = []
  let from = 0
  for (const { 0: all, 1: string, 2: colon, 3: number, index } of json.matchAll(COLOURED_TOKEN)) {
    const token = string ?? all
    const kind = colon ? 'name' : string ? 'string' : number ? 'number' : 'literal'
    parts.push(json.slice(from, index), h('span', { class: `json-${kind}` }, token))
    from = index + token.length
  }
  return [...parts, json.slice(from)]
}

const jsonValues = new WeakMap()

/** True for an object or array in JSON. Of a value that is cut, only the beginning can tell. */
function isJson (it) {
  const parses = () => { try { return Boolean(JSON.parse(it.text)) } catch { return false } }
  if (!jsonValues.has(it)) jsonValues.set(it, /^\s*[[{]/.test(it.text ?? '') && (it.cut ? /^[\s[]*(\{\s*)?["\d]/.test(it.text) : parses()))
  return jsonValues.get(it)
}

/** A piece gets colours only if it begins with a line, and so not within a string. */
const colouredPieces = pieces => pieces.map((piece, index) =>
  (index < COLOURED_PIECES_MAX && (index === 0 || pieces[index - 1].endsWith('\n')) ? coloured(piece) : piece))

function textOf (it, layOut) {
  return it.text === undefined ? hexOf(dataOf(it)) : plain(it.cut ? it.text : layOut(it.text))
}

const cutMark = it => (it?.cut ? quiet('…') : null)

function payload (it) {
  if (it === null || it.bytes === 0) return h('i', { class: 'quiet' }, it === null ? 'null' : 'empty')
  return textOf(it, text => text)
}

/** As much of a key or value as a line can show. */
const firstOf = it => ({ bytes: it.bytes, text: it.text?.slice(0, LINE), base64: it.base64?.slice(0, LINE / 3 * 4) })
const beginning = it => payload(it && firstOf(it))

/** Cuts a text after the last line that fits into a piece. Without a line, cuts between two code points. */
function piecesOf (text) {
  const pieces = []
  for (let from = 0; from < text.length; from += pieces.at(-1).length) {
    const piece = text.slice(from, from + PIECE)
    const line = piece.lastIndexOf('\n')
    const isPairCut = text.codePointAt(from + PIECE - 1) > 0xffff
    pieces.push(from + PIECE >= text.length ? piece : piece.slice(0, line >= PIECE / 2 ? line + 1 : PIECE - isPairCut))
  }
  return pieces
}

/**
 * The ways to show a key or value. `read` returns its text, or null if the bytes are something else, and the page then
 * says `misfit`. A list of messages has the first characters of that text, unless there is a `line`.
 */
const VIEWS = {
  auto: { name: 'automatic', read: it => textOf(it, laidOut), line: beginning },
  text: { name: 'text', read: it => plain(decoded(dataOf(it), it.cut)) },
  hex: { name: 'hexadecimal', read: it => hexDump(dataOf(it)), line: it => hexOf(dataOf(firstOf(it))) },
  number: { name: 'numbers', read: it => (it.cut ? null : numberText(dataOf(it))), misfit: 'no number' },
  protobuf: { name: 'Protobuf', read: it => nullOr(protobufText(dataOf(it), it.bytes), plain), misfit: 'not Protobuf' }
}

const nullOr = (value, change) => (value === null ? null : change(value))

/** The latest view of each key or value on the page, which is shown anew each second. */
const shownValues = new WeakMap()

function viewed (it, view) {
  if (shownValues.get(it)?.view !== view) {
    const text = VIEWS[view].read(it)
    shownValues.set(it, { view, fits: text !== null, pieces: piecesOf(text ?? VIEWS.auto.read(it)) })
  }
  return shownValues.get(it)
}

/** The JSON of each key or value that the broker has decoded, in the form of a text message. */
const decodings = new WeakMap()

/** The automatic view shows the JSON in place of the bytes. */
function inView (it, view) {
  if (view !== 'auto' || !it?.decoded) return it
  if (!decodings.has(it)) decodings.set(it, { ...it.decoded, bytes: it.decoded.text.length })
  return decodings.get(it)
}

/** A key or value in a list of messages. */
function payloadLine (stored, view) {
  const it = inView(stored, view)
  if (it === null || it.bytes === 0) return payload(it)
  if (view === 'auto' && isJson(it)) return coloured(beginning(it))
  if (VIEWS[view].line) return VIEWS[view].line(it)
  const { fits, pieces } = viewed(it, view)
  return fits ? pieces[0]?.replace(/\n */g, ' ').slice(0, LINE) : beginning(it)
}

/** A key or value in full. The browser lays out only the pieces that are in sight. */
function fullPayload (stored, view, hasColours) {
  const it = inView(stored, view)
  const box = (...content) => h('pre', { class: `foreign as-${view}`, tabindex: 0 }, content)
  if (it === null || it.bytes === 0) return box(payload(it))
  const { fits, pieces: texts } = viewed(it, view)
  const pieces = hasColours && view === 'auto' && isJson(it) ? colouredPieces(texts) : texts
  return box(!fits && h('i', { class: 'quiet' }, `${VIEWS[view].misfit}: `),
    pieces.length === 1 ? pieces : pieces.map(piece => h('span', { class: 'piece' }, piece)), cutMark(it))
}

const headerValue = (it, view) => (view === 'auto' ? h('span', { class: 'foreign' }, payload(it), cutMark(it)) : fullPayload(it, view))

/** For each topic that the user has opened, the views of its keys, values and headers. They last until a reload. */
const chosenViews = new Map()

function viewsOf (topic) {
  if (!chosenViews.has(topic)) chosenViews.set(topic, { Keys: 'auto', Values: 'auto', Headers: 'auto' })
  return chosenViews.get(topic)
}

/** The form that changes `views`. */
const viewChoice = views => h('form', { 'aria-label': 'Views' }, Object.keys(views).map(subject =>
  h('label', null, `${subject} as`, h('select', { onchange: event => { views[subject] = event.target.value; refresh() } },
    Object.entries(VIEWS).map(([value, { name }]) => h('option', { value, selected: value === views[subject] }, name))))))
