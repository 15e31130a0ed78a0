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
  const local = at => new Date(at - 60000 * new Date(at).getTimezoneOffset()).toISOString().slice(0, 19)
  const start = ms ? { from: 'time', at: local(Number(ms)) } : { from: offset ? 'offset' : 'newest', at: offset }
  return { find: query.get('find') ?? '', where: query.get('where') ?? '', partition: number('partition'), ...start }
}

/** Returns a notice. Browsers open the clipboard only to HTTPS and localhost. */
async function copyLink () {
  const link = HOME + location.hash
  const isCopied = await navigator.clipboard?.writeText(link).then(() => true, () => false)
  return [isCopied ? 'Copied: ' : 'Copy this link: ', h('code', { class: 'link' }, link)]
}

const hasLongPart = message => message.moreHeaders > 0 || [message.key, message.value].some(it => it?.cut || it?.decoded?.cut)
const isIncomplete = message => hasLongPart(message) || message.headers.some(header => header.cut || header.value?.cut)

/** JSON in which no text of a user can become markup, a terminal's command, or a formula at the start of a spreadsheet's cell. */
const inertJson = value => JSON.stringify(value).replace(/[<>\u007f-\u009f\u200b-\u200f\u2028-\u202e\u2066-\u2069\ufeff]|[=+@-](?<=[,;]"? *.)/g,
  character => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`)

/** Saves messages, one in each line, and returns a notice. `readWhole` reads a long one again, if it still exists. */
async function saveMessages (topic, shown, readWhole) {
  const messages = []
  for (const message of [...shown]) messages.push((hasLongPart(message) && await readWhole(message)) || message)
  const href = URL.createObjectURL(new Blob(messages.map(message => `${inertJson({ topic, ...message })}\n`), { type: 'application/x-ndjson' }))
  h('a', { href, download: `${topic}.jsonl` }).click()
  setTimeout(() => URL.revokeObjectURL(href), PATIENCE_MS)
  const incomplete = messages.filter(isIncomplete).length
  return [`Saved ${some(messages.length, 'message')}. `, incomplete > 0 &&
    h('span', { class: 'warning' }, `The file has only a part of ${incomplete}, marked by "cut" or "moreHeaders". A consumer can read all.`)]
}
