// Asks the broker.
'use strict'

const INTERVAL_MS = 1000
const PATIENCE_MS = 60000

const part = encodeURIComponent

/** The changes that the broker allows: none, messages or all. Each answer for a page tells it. */
let writes = 'none'

async function request (path, options) {
  const answer = await fetch(path, options)
  if (!answer.ok) throw await failure(answer)
  return answer
}

const ask = async path => (await request(`api/${path}`)).json()

/** Returns the answer as text. */
const post = async (path, body) => (await request(`api/${path}`, { method: 'POST', headers: { 'X-Ottla-Console': '1' }, body })).text()

async function failure (answer) {
  const { error } = await answer.json().catch(() => ({ error: `the console answered with ${answer.status}` }))
  return Object.assign(new Error(error), { isAnswer: true, status: answer.status })
}

/** Returns what is asked for. If the user lacks a right, returns what `otherwise` makes of the reason. */
const unlessForbidden = (asked, otherwise) => asked.catch(failure => {
  if (failure.status !== 403) throw failure
  return otherwise(failure.message)
})

/** Yields an answer, and then each changed one, until the broker ends the request after some seconds. */
async function * follow (path, signal) {
  const answer = await request(`live/${path}`, { signal: AbortSignal.any([signal, AbortSignal.timeout(PATIENCE_MS)]) })
  writes = answer.headers.get('X-Ottla-Writes')
  const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader()
  for (let text = ''; ;) {
    const { value, done } = await reader.read()
    if (done) return
    const lines = (text + value).split('\n')
    text = lines.pop()
    if (lines.length > 0) yield JSON.parse(lines.at(-1))
  }
}

const parameters = values =>
  new URLSearchParams(Object.entries(values).filter(([, value]) => value !== '' && value !== undefined && value !== false)).toString()
