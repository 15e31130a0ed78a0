// Passes a search on to others: as a link, or its messages as a file.
'use strict'

/** The query of a link. Its time is in milliseconds, so that it means the same in each time zone. */
function linkQuery ({ find, where, partition, from, at }, isWhole) {
  const start = from === 'newest' ? {} : { [from]: (from === 'time' ? Date.parse(at) : at) || 0 }
  return parameters({ find, where, partition, ...start, all: isWhole })
}

/** The fields of the search in a link. */
function wantedIn (query) {
  const number = (name, pattern = /^\d+$/) => pattern.exec(query.get(name))?.[0] ?? ''
  const [ms, offset] = [number('time', /^\d{1,14}$/), number('offset')]
  const start = ms ? { from: 'time', at: localIso(Number(ms)).slice(0, 19) } : { from: offset ? 'offset' : 'newest', at: offset }
  return { find: query.get('find') ?? '', where: query.get('where') ?? '', partition: number('partition'), ...start }
}

/** Returns a notice. Browsers open the clipboard only to HTTPS and localhost. */
async function copyLink () {
  const link = HOME + location.hash
  const isCopied = await navigator.clipboard?.writeText(link).then(() => true, () => false)
  return [isCopied ? 'Copied: ' : 'Copy this link: ', h('code', { class: 'link' }, link)]
}

const isIncomplete = ({ key, value, headers, moreHeaders }) =>
  moreHeaders > 0 || [key, value, ...headers, ...headers.map(header => header.value)].some(it => it?.cut)
const hasLongPart = message => isIncomplete(message) || [message.key, message.value].some(it => it?.decoded?.cut)

const JSON_STRING = /"[^"\\]*(?:\\.[^"\\]*)*"/g

/** The same JSON, in which no text of a user can become markup, a terminal's command, or a formula at the start of a spreadsheet's cell. */
const inert = json => json.replace(JSON_STRING, string => string.replace(
  /[<>\u007f-\u009f\u200b-\u200f\u2028-\u202e\u2066-\u2069\ufeff]|[=+@-](?<=(?:^"|[,;]"?) *.)/g,
  character => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`))

/** Lets `ottla write` see if decoded JSON was edited. It must equal `Decoded.checksumOf` of the tools. */
function checksumOf (json) {
  const plain = json.replace(new RegExp(`${JSON_STRING.source}|\\s+`, 'g'), token => token.startsWith('"') ? `"${JSON.parse(token)}"` : '')
  let hash = 0x811c9dc5
  for (let at = 0; at < plain.length; at++) hash = Math.imul(hash ^ plain.charCodeAt(at), 0x01000193)
  return hash >>> 0
}

const jsonFields = fields => JSON.stringify(fields).slice(1, -1)

/** The fields of a key or a value. Decoded JSON stays text, since JavaScript would round its large numbers. */
function savedPart (name, it) {
  if (!it?.decoded || it.decoded.cut || it.decoded.lossy || it.cut) {
    return jsonFields(it?.base64 === undefined ? { [name]: it?.text ?? null } : { [`${name}Base64`]: it.base64 })
  }
  const base64 = it.base64 ?? btoa(Array.from(new TextEncoder().encode(it.text), byte => String.fromCharCode(byte)).join(''))
  return `"${name}":${it.decoded.text},` + jsonFields({
    [`${name}SchemaId`]: it.schema.id,
    [`${name}Types`]: it.decoded.message && { '': it.decoded.message },
    [`${name}Original`]: { base64, checksum: checksumOf(it.decoded.text) }
  })
}

/** A message as `ottla read --json` prints it. */
function savedLine (topic, partitionCount, message) {
  const headers = message.headers.map(header => `{${jsonFields({ key: header.name })},${savedPart('value', header.value)}}`)
  const fields = [
    jsonFields({ topic, partition: message.partition, offset: message.offset, timestamp: message.time }),
    savedPart('key', message.key),
    savedPart('value', message.value),
    jsonFields({ partitionCount, incomplete: isIncomplete(message) || undefined }),
    `"headers":[${headers.join()}]`]
  return `${inert(`{${fields.filter(Boolean).join()}}`)}\n`
}

/**
 * Saves messages as a file for `ottla write`, with each partition in its order, and returns a notice. `readWhole` reads a
 * long message again, if it still exists.
 */
async function saveMessages (topic, shown, readWhole) {
  const inOrder = [...shown].sort((one, other) => one.partition - other.partition || one.offset - other.offset)
  const { partitionCount } = await ask(`topics/${part(topic)}`).catch(() => ({}))
  const messages = []
  for (const message of inOrder) messages.push((hasLongPart(message) && await readWhole(message)) || message)
  const href = URL.createObjectURL(new Blob(messages.map(message => savedLine(topic, partitionCount, message)), { type: 'application/x-ndjson' }))
  h('a', { href, download: `${topic}.jsonl` }).click()
  setTimeout(() => URL.revokeObjectURL(href), PATIENCE_MS)
  const incomplete = messages.filter(isIncomplete).length
  return [`Saved ${some(messages.length, 'message')}. `, incomplete > 0 &&
    h('span', { class: 'warning' }, `The file has only a part of ${incomplete}, marked by "incomplete". 'ottla read --json' gets all.`)]
}
