// Shows the keys, values and headers of messages. The work is in proportion to their size, whatever they hold.
'use strict'

/** Each level indents all lines below it, so the layout of deeply nested JSON would be far larger than the message. */
const DEPTH_MAX = 32
const LAID_OUT_MAX = 2 ** 22

/** The characters in a piece of a long text. */
const PIECE = 4096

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

function textOf (it, layOut) {
  return it.text === undefined
    ? Array.from(atob(it.base64), c => c.charCodeAt(0).toString(16).padStart(2, '0')).join(' ')
    : plain(it.cut ? it.text : layOut(it.text))
}

const cutMark = it => (it?.cut ? quiet('…') : null)

function payload (it) {
  if (it === null || it.bytes === 0) return h('i', { class: 'quiet' }, it === null ? 'null' : 'empty')
  return textOf(it, text => text)
}

/** As much of a key or value as a line can show. */
const beginning = it => payload(it && { bytes: it.bytes, text: it.text?.slice(0, 300), base64: it.base64?.slice(0, 400) })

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

/** The pieces of each value on the page, which is shown anew each second. */
const shownValues = new WeakMap()

/** A value in full. The browser lays out only the pieces that are in sight. */
function fullPayload (it) {
  if (it === null || it.bytes === 0) return payload(it)
  if (!shownValues.has(it)) shownValues.set(it, piecesOf(textOf(it, laidOut)))
  const pieces = shownValues.get(it)
  return [pieces.length === 1 ? pieces : pieces.map(piece => h('span', { class: 'piece' }, piece)), cutMark(it)]
}
