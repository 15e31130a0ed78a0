// The form that sends a message. A field changes line breaks, so the form has marks for all that it cannot hold.
'use strict'

/** The broker's HTTP server closes the connection at a longer address. */
const QUERY_LENGTH_MAX = 300000

const NULL_MARK = '‹null›'

/** A field lays out all its text at once. Many more lines, marks or letters beyond ASCII would freeze the page. */
const COSTLY_MAX = 30000

const fitsField = text => text.replace(/[ -~]+/g, '').length <= COSTLY_MAX
const isText = it => it === null || (it.text !== undefined && !it.cut && fitsField(it.text))

/** True if the form can hold each byte of a message. In a header's name, U+FFFD may stand for bytes that are not UTF-8. */
const canEdit = message => message.moreHeaders === 0 && isText(message.key) && isText(message.value) &&
  message.headers.every(header => !header.cut && !header.name.includes('\ufffd') && isText(header.value))

const inOneLine = text => plain(text).replaceAll('\n', markOf)

/** Shows a header as name:value. The line is never blank, and its first colon ends the name. */
function headerLine ({ name, value }) {
  const text = value === null ? NULL_MARK : inOneLine(value.text)
  return `${inOneLine(name).replaceAll(':', markOf)}:${text}`
}

function headerParameter (line) {
  const [name, value] = line.split(/:(.*)/s, 2)
  const escaped = text => part(unmarked(text).toWellFormed())
  return ['escapedHeader', value === NULL_MARK ? escaped(name) : `${escaped(name)}:${escaped(value)}`]
}

function fillForm (fields, message) {
  fields.hasKey.checked = message.key !== null
  fields.key.value = inOneLine(message.key?.text ?? '')
  fields.value.value = plain(message.value?.text ?? '')
  fields.tombstone.checked = message.value === null
  fields.headers.value = message.headers.map(headerLine).join('\n')
}

/** Returns the `query` and the `body` of a request for the message in the form, or else its `problem`. */
function readForm ({ hasKey, key, to, tombstone, headers, value }) {
  if (!linesOf(headers).every(line => line.includes(':'))) return { problem: 'Write each header as name:value' }
  const query = new URLSearchParams(linesOf(headers).map(headerParameter))
  hasKey.checked && query.set('key', unmarked(key.value))
  to.value !== '' && query.set('partition', to.value)
  tombstone.checked && query.set('tombstone', '')
  if (String(query).length > QUERY_LENGTH_MAX) return { problem: 'The key and the headers are too long for the console. Nothing was sent' }
  return { query, body: unmarked(value.value) }
}
