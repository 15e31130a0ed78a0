// The scripts of the console's page, for tests without a browser.

import { readFileSync } from 'node:fs'
import { runInContext } from 'node:vm'

const FOLDER = new URL('../../broker/features/console/src/main/resources/io/ottla/broker/console/', import.meta.url)
const read = name => readFileSync(new URL(name, FOLDER), 'utf8')

export const ADDRESS = 'http://localhost:9405/'

const ALL = Array.from(read('console.html').matchAll(/<script src="(.+?)"/g), ([, filename]) => filename)

// Runs some of them, or all in the order in which the page names them.
export function runScripts (context, filenames = ALL) {
  for (const filename of filenames) {
    runInContext(read(filename), context, { filename })
  }
}

// The globals by which a page at this address makes requests. As in a browser, a relative address inherits the page's
// password, and a request with a password is refused. `answer` gets the path below the page, and the request.
export function network (answer, address = ADDRESS) {
  const { origin, pathname, search, hash } = new URL(address)
  // Node passes an abort on only while something refers to the request and its signal.
  const kept = []
  class PageRequest extends Request {
    constructor (target, options) {
      super(new URL(target, address), options)
      kept.push(this, options)
    }
  }
  const fetch = async (target, options) => {
    const request = target instanceof Request ? target : new PageRequest(target, options)
    return answer(request.url.replace(origin + pathname, ''), request)
  }
  const location = { origin, pathname, search, hash, replace: next => { location.replacement = next } }
  return { location, URL, Request: PageRequest, fetch, BroadcastChannel: class { postMessage () {} } }
}
