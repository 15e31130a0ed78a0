// Tries the page of a topic with answers that the broker has kept for other viewers. Needs neither a browser nor a
// broker. Prints a line for each case: PASS or FAIL, its name and the reason.

import { strictEqual } from 'node:assert'
import { createContext, runInContext } from 'node:vm'
import { ADDRESS, network, runScripts } from './sources.mjs'

const KEPT_MS = 5_000
let failures = 0

// A topic whose messages can be changed, and its page in a document without content.
function open () {
  const it = { nowMs: 1_000_000, id: 'first', messages: ['old'] }
  const kept = new Map()
  const answer = address => {
    if (!(kept.get(address)?.untilMs > it.nowMs)) {
      const messages = it.messages.map((text, offset) => ({ partition: 0, offset, value: { text } }))
      kept.set(address, { untilMs: it.nowMs + KEPT_MS, json: { settings: [], messages } })
    }
    return kept.get(address).json
  }
  const element = { childNodes: [], append () {}, setAttribute () {}, replaceChildren () {}, querySelector: () => it.openMessage ?? null }
  const context = createContext({
    document: { baseURI: ADDRESS, getElementById: () => element, createElement: () => element, querySelectorAll: () => [], addEventListener () {} },
    addEventListener () {},
    AbortController,
    AbortSignal,
    URLSearchParams,
    ...network(async address => address.startsWith('live/') ? new Promise(() => {}) : { ok: true, text: async () => JSON.stringify(answer(address)) })
  })
  runScripts(context)
  runInContext('Date', context).now = () => it.nowMs
  const page = runInContext("new Topic('t')", context)
  // The page gets the present state of the topic each second.
  it.shownAfter = async seconds => {
    for (let passed = 0; passed <= seconds; passed++) {
      await page.add({ id: it.id, partitions: [{ partition: 0, endOffset: it.messages.length }] })
      it.nowMs += 1_000
    }
    return page.found.messages.map(message => message.value.text).join()
  }
  return Object.assign(it, { page, kept })
}

async function check (name, run) {
  try {
    await run(open())
    console.log(`PASS\t${name}`)
  } catch (error) {
    failures++
    console.log(`FAIL\t${name}\t${error.message.replace(/\s+/g, ' ').slice(0, 300)}`)
  }
}

await check('a message that arrives just after a slow read is shown within seconds', async it => {
  strictEqual(await it.shownAfter(0), 'old')
  it.messages.push('new')
  strictEqual(await it.shownAfter(7), 'old,new')
})

await check('a topic that is created again never shows messages of the deleted one', async it => {
  it.page.wanted.follow = false
  strictEqual(await it.shownAfter(0), 'old')
  Object.assign(it, { id: 'second', messages: ['other'] })
  strictEqual(await it.shownAfter(0), 'other')
})

await check('older messages are asked for without the offset that the user began at', async it => {
  await it.shownAfter(0)
  Object.assign(it.page.wanted, { from: 'offset', at: '70' })
  it.page.turn = 'before=0:70'
  await it.page.read()
  strictEqual([...it.kept.keys()].at(-1), 'api/topics/t/messages?id=first&before=0:70')
})

await check('a message that is opened while newer ones are on their way stays', async it => {
  await it.shownAfter(0)
  it.kept.clear()
  it.messages = ['new', 'newer']
  const shown = it.shownAfter(0)
  it.openMessage = {}
  strictEqual(await shown, 'old')
  it.openMessage = null
  strictEqual(await it.shownAfter(0), 'new,newer')
})

process.exit(failures === 0 ? 0 : 1)
