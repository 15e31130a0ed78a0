// Asks the broker.
'use strict'

const INTERVAL_MS = 1000
const PATIENCE_MS = 60000

const part = encodeURIComponent

async function ask (path, options) {
  const answer = await fetch(`api/${path}`, options)
  if (!answer.ok) throw await failure(answer)
  return answer.json()
}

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
  const answer = await fetch(`live/${path}`, { signal: AbortSignal.any([signal, AbortSignal.timeout(PATIENCE_MS)]) })
  if (!answer.ok) throw await failure(answer)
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
