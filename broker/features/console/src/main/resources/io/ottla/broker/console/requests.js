// Asks the broker.
'use strict'

const INTERVAL_MS = 1000
const PATIENCE_MS = 60000

const part = encodeURIComponent

/** The changes that the broker allows: none, messages, all or admin. Each answer for a page tells it. */
let writes = 'none'

const canChange = () => writes === 'all' || writes === 'admin'

/** True if the broker has a schema registry. Each answer for a page tells this, too. */
let hasSchemas = false

/** The ways to log in: password, sso, token and certificate. Each answer of a console with logins tells them. */
let logins = ['password']

/** The user of this page's first answer. All that the page keeps, such as hot keys and traffic, belongs to that user. */
let firstUser = null

/** Marks a failure of the network. Any other failure is the page's own. */
const overNetwork = promise => promise.catch(cause => { throw Object.assign(new Error(cause.message, { cause }), { isSilence: true }) })

/** Logs a fault of the page. The browser logs failed requests itself, and one that the page has aborted is no fault. */
function logFault (failure) {
  if (!failure.isAnswer && !failure.isSilence) console.error(failure)
}

/** Says why a step has failed: in the broker's words, by `silence` if the broker has not answered, or as a fault of the page, which it also logs. */
function explain (failure, silence = 'The broker does not respond.') {
  logFault(failure)
  return failure.isAnswer ? failure.message : failure.isSilence ? silence : `The page has failed: ${failure}`
}

/** The address of the console. Unlike the document's own, it never has a password, with which browsers refuse a request. */
const HOME = location.origin + location.pathname

/** Browsers remove the names . and .. from a path, and proxies may remove an empty one. So these go into the query. */
const withSafeName = path => path.replace(/^(\w+\/\w+)\/(\.{0,2})(?=$|[/?])([^?]*)\??/, '$1/-$3?name=$2&')

/** Makes a request. It fails as unanswered unless its whole answer arrives within `PATIENCE_MS`. */
async function request (path, options = {}) {
  const signal = AbortSignal.any([AbortSignal.timeout(PATIENCE_MS), options.signal].filter(Boolean))
  // With this header, the broker does not make the browser ask for a password.
  const headers = { 'X-Ottla-Page': '1', ...options.headers }
  // For a request that the browser refuses to make, fetch would fail as it does without a network.
  const made = new Request(new URL(withSafeName(path), HOME), { ...options, headers, signal })
  const answer = await overNetwork(fetch(made))
  if (answer.headers?.has('X-Ottla-Writes')) {
    writes = answer.headers.get('X-Ottla-Writes')
    hasSchemas = answer.headers.get('X-Ottla-Schemas') === 'true'
  }
  logins = answer.headers?.get('X-Ottla-Logins')?.split(', ') ?? logins
  const user = answer.headers?.get('X-Ottla-User')
  if (user && user !== (firstUser ??= user)) startAnew()
  if (answer.status === 401) askForLogin()
  if (!answer.ok) throw await failure(answer)
  return answer
}

const textIn = async answer => overNetwork((await answer).text())
const ask = async (path, options) => JSON.parse(await textIn(request(`api/${path}`, options)))

const postTo = (path, body, headers) => request(path, { method: 'POST', headers: { 'X-Ottla-Console': '1', ...headers }, body })

/** Returns the answer as text. The broker refuses the request if the browser's user is no longer that of the page. */
const post = (path, body) => textIn(postTo(`api/${path}`, body, firstUser && { 'X-Ottla-User': firstUser }))

async function failure (answer) {
  const { error } = await answer.json().catch(() => ({ error: `the console responded with ${answer.status}` }))
  return Object.assign(new Error(error), { isAnswer: true, status: answer.status })
}

/** Returns what is asked for. If the user lacks a right, returns what `otherwise` makes of the reason. */
const unlessForbidden = (asked, otherwise) => asked.catch(failure => {
  if (failure.status !== 403) throw failure
  return otherwise(failure.message)
})

/** Yields an answer, and then each changed one, until the broker ends the request after some seconds. */
async function * follow (path, signal) {
  const answer = await request(`live/${path}`, { signal })
  const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader()
  for (let text = ''; ;) {
    const { value, done } = await overNetwork(reader.read())
    if (done) return
    const lines = (text + value).split('\n')
    text = lines.pop()
    if (lines.length > 0) yield JSON.parse(lines.at(-1))
  }
}

const parameters = values =>
  new URLSearchParams(Object.entries(values).filter(([, value]) => value !== '' && value !== undefined && value !== false)).toString()
