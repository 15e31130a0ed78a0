// Runs the cases of one client, and prints their results. Tabs separate the fields of a line:
//
//   VERSION  version of the client
//   PASS     feature
//   FAIL     feature  reason
//   SKIP     feature  reason
//   END

import { deepStrictEqual } from 'node:assert'
import { createRequire } from 'node:module'
import { setTimeout as pause } from 'node:timers/promises'

const WITHIN_MS = 60_000
const CASE_AT_MOST_MS = 60_000

const [, , bootstrapServer, runName, secureAccess] = process.argv

export const bootstrap = bootstrapServer

// Client settings for TLS and logins: ca, identity, user, password, token, and the address of a listener for each
// feature. Only the right user may use topics whose names begin with ownTopics.
export const secure = () => JSON.parse(secureAccess)

// A unique name for a topic, group or client.
export const name = what => `${runName}-${what}`

export class Skipped extends Error {}

export function expect (expected, actual) {
  deepStrictEqual(actual, expected)
}

// Polls until the condition holds, and returns its value. Fails if that takes too long.
export async function soon (what, condition) {
  const deadline = Date.now() + WITHIN_MS
  for (;;) {
    const answer = await condition()
    if (answer) {
      return answer
    }
    if (Date.now() > deadline) {
      throw new Error(`expected within ${WITHIN_MS / 1000} s: ${what}`)
    }
    await pause(20)
  }
}

export const values = count =>
  Array.from({ length: count }, (_, i) => `value ${i} with a text that all values share`)

export async function run (packageName, cases) {
  const require = createRequire(process.argv[1])
  report('VERSION', require(`./node_modules/${packageName}/package.json`).version)
  for (const [feature, check] of cases) {
    try {
      await within(check())
      report('PASS', feature)
    } catch (error) {
      report(error instanceof Skipped ? 'SKIP' : 'FAIL', feature, why(error))
    }
  }
  report('END')
  process.exit(0)
}

async function within (promise) {
  const timer = new AbortController()
  const late = pause(CASE_AT_MOST_MS, undefined, { signal: timer.signal }).then(() => {
    throw new Error(`not done within ${CASE_AT_MOST_MS / 1000} s`)
  })
  late.catch(() => {})
  try {
    await Promise.race([promise, late])
  } finally {
    timer.abort()
  }
}

function why (error) {
  const parts = [error.message, ...(error.errors ?? []).map(each => each.message)]
  return parts.join('; ').replace(/\s+/g, ' ').slice(0, 300)
}

function report (...parts) {
  process.stdout.write(parts.join('\t') + '\n')
}
