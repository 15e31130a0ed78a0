// The scripts of the console's page, for tests without a browser.

import { readFileSync } from 'node:fs'
import { runInContext } from 'node:vm'

const FOLDER = new URL('../../broker/console/src/main/resources/io/ottla/broker/observe/console/', import.meta.url)
const read = name => readFileSync(new URL(name, FOLDER), 'utf8')

const ALL = Array.from(read('console.html').matchAll(/<script src="(.+?)"/g), ([, filename]) => filename)

// Runs some of them, or all in the order in which the page names them.
export function runScripts (context, filenames = ALL) {
  for (const filename of filenames) {
    runInContext(read(filename), context, { filename })
  }
}
