// Tries the console's script in a document without a browser, with answers that a broker gives seldom. Prints a line for
// each case: PASS or FAIL, its name and the reason.

import { deepStrictEqual, doesNotMatch, match, strictEqual } from 'node:assert'
import { createContext, runInContext } from 'node:vm'
import { ADDRESS, network, runScripts } from './sources.mjs'

const PATIENCE_MS = 10_000
let failures = 0

const turn = () => new Promise(resolve => setImmediate(resolve))

async function until (awaited, isDone) {
  for (const endMs = Date.now() + PATIENCE_MS; !isDone(); await turn()) {
    if (Date.now() > endMs) throw new Error(`timed out while waiting for ${awaited}`)
  }
}

// Keeps the text that the script gives it, and ignores the rest.
class Element {
  childNodes = []
  append (...children) { this.childNodes.push(...children) }
  replaceChildren (...children) { this.childNodes = children }
  insertBefore () {}
  setAttribute () {}
  removeAttribute () {}
  focus () {}
  scrollIntoView () {}
  cloneNode () { return this }
  querySelector () { return null }
  get text () { return this.childNodes.map(child => child.text ?? String(child)).join(' ') }
}

// The place in the header that says what is wrong. It holds one text or none.
class Notice extends Element {
  insertBefore ({ text }) {
    this.replaceChildren({ text, nodeName: '#text', remove: () => this.replaceChildren(), replaceWith: next => this.insertBefore(next) })
  }

  get lastChild () { return this.childNodes[0] }
}

// Runs the script. The broker answers each request for a live page with this status, unless there is another fetch.
async function open (status, fetch = async () => ({ ok: false, status, json: async () => ({ error: 'refused' }) }), address = ADDRESS) {
  const [timers, said, logged, deadlines] = [[], [], [], []]
  const notice = new Notice()
  const context = createContext({
    document: {
      baseURI: address,
      body: {},
      getElementById: id => id === 'trouble' ? notice : new Element(),
      createElement: () => new Element(),
      createElementNS: () => new Element(),
      createTextNode: text => said.push(text) && { text },
      querySelectorAll: () => [],
      addEventListener () {}
    },
    console: { error: failure => logged.push(String(failure)) },
    addEventListener () {},
    clearTimeout () {},
    setTimeout: run => timers.push(run),
    AbortController,
    AbortSignal: { any: signals => AbortSignal.any(signals), timeout: () => deadlines[deadlines.push(new AbortController()) - 1].signal },
    URLSearchParams,
    TextDecoderStream,
    TextEncoder,
    btoa,
    ...network(fetch, address)
  })
  runScripts(context)
  await turn()
  const run = code => runInContext(code, context)
  // Waits until the page has dealt with an answer or a failure, and plans its next request.
  const settled = () => until('the page to plan its next request', () => timers.length > 0)
  const expire = () => deadlines.forEach(deadline => deadline.abort(new DOMException('signal timed out', 'TimeoutError')))
  return { timers, said, logged, notice, run, settled, expire, show: (page, answer) => run(page).show(answer).flat().map(part => part?.text).join(' ') }
}

async function check (name, run) {
  try {
    await run()
    console.log(`PASS\t${name}`)
  } catch (error) {
    failures++
    console.log(`FAIL\t${name}\t${error.message.replace(/\s+/g, ' ').slice(0, 300)}`)
  }
}

await check('a page whose login is refused asks for the password only once', async () => {
  strictEqual((await open(503)).timers.length, 1)
  strictEqual((await open(401)).timers.length, 0)
})

await check('the form offers only the logins that the console takes', async () => {
  const form = async ways => {
    const { run } = await open(401, async () => new Response('{}', { status: 401, headers: { 'X-Ottla-Logins': ways } }))
    await until('the form', () => run('hasEnded'))
    return run('main.text')
  }
  match(await form('sso, password, token'), /single sign-on Name +Password/)
  match(await form('token'), /needs a token with each request/)
  doesNotMatch(await form('certificate'), /Password|single sign-on/)
})

await check('only a failure of the network is blamed on the broker', async () => {
  const said = async fetch => {
    const page = await open(200, fetch)
    await page.settled()
    return page.said.join()
  }
  const brokenOff = new ReadableStream({ start: stream => stream.error(new TypeError('network error')) })
  match(await said(async () => { throw new TypeError('Failed to fetch') }), /^The broker does not respond/)
  match(await said(async () => new Response(brokenOff)), /^The broker does not respond/)
  match(await said(async () => new Response('{"lacks":"all that the page needs"}\n')), /^The page has failed: TypeError/)
})

await check('only a fault of the page is logged', async () => {
  const logged = async (status, fetch) => {
    const page = await open(status, fetch)
    await page.settled()
    return page.logged.join()
  }
  strictEqual(await logged(404), '')
  strictEqual(await logged(200, async () => { throw new TypeError('Failed to fetch') }), '')
  match(await logged(200, async () => new Response('{"lacks":"all that the page needs"}\n')), /^TypeError/)
})

await check('the page of a deleted topic is left without an error while it asks for the rights', async () => {
  const asked = []
  const { run, logged } = await open(404, (address, { signal }) => new Promise((resolve, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason))
    if (asked.push(address) === 1) resolve({ ok: false, status: 404, json: async () => ({ error: 'no such topic' }) })
  }))
  strictEqual(asked.at(-1), 'api/me?')
  run("location.hash = '#/topics'; go()")
  await turn()
  deepStrictEqual(logged, [])
})

await check('a request that the browser refuses to make is a fault of the page', async () => {
  const { run, logged } = await open(503)
  const last = run('new LastAction()')
  await last.run(run("() => ask('now', { body: 'a GET has no body' })"))
  match(last.show().text, /^The page has failed: TypeError/)
  match(logged.join(), /^TypeError/)
})

await check('a page logs in by the password in its address, leaves it out of its requests, and goes to the address without it', async () => {
  const asked = []
  const { run, said } = await open(200, async (address, request) => {
    asked.push(address + await request.text())
    return new Response('{}', { status: address === 'login' ? 200 : 401 })
  }, 'http://olga:ses%40me@localhost:9405/behind/proxy/#/topics')
  await until('the next address', () => run('location.replacement'))
  deepStrictEqual([asked, said], [['api/me', 'login{"name":"olga","password":"ses@me"}'], []])
  strictEqual(run('location.replacement'), 'http://localhost:9405/behind/proxy/#/topics')
  strictEqual((await open(503)).run('location.replacement'), undefined)
})

await check('a page says so if any of its requests stays unanswered', async () => {
  for (const [hash, unanswered] of [['#/', 'api/me?'], ['#/topics/t', 'api/topics/t/count?id=1']]) {
    const asked = []
    const { notice, settled, expire } = await open(200, (address, { signal }) => new Promise((resolve, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason))
      asked.push(address)
      if (address !== unanswered) resolve(new Response('{"id":1,"user":null,"unlimited":true}\n'))
    }), ADDRESS + hash)
    await until(unanswered, () => asked.includes(unanswered))
    expire()
    await settled()
    match(notice.text, /^The broker does not respond/)
  }
})

await check('a fault in a search or a dialog is logged, and a refusal is not', async () => {
  const steps = ["new TopicSearch('topics/t/search?', () => {}).run()", "new HotSearch('hot').run()",
    "new Dialog('Change', {}).attempt(() => ask('now'))",
    "new Topic('t').post(() => ({}))", "new Topic('t').showAll({})"]
  for (const step of steps) {
    const logged = async status => {
      const page = await open(200, async address => address.startsWith('live/') ? new Promise(() => {}) : new Response('no JSON', { status }))
      await page.run(step)
      return page.logged.map(line => line.split(':')[0])
    }
    deepStrictEqual([step, await logged(200), await logged(400)], [step, ['SyntaxError'], []])
  }
})

await check('the notice of a page leaves with that page', async () => {
  const { run, notice, settled } = await open(200, async address => address === 'live/now' ? new Response('{"error":"a reason"}', { status: 500 }) : new Promise(() => {}))
  await settled()
  strictEqual(notice.text, 'a reason')
  run("location.hash = '#/topics'; go()")
  strictEqual(notice.text, '')
})

await check('a page without answers keeps no verdict', async () => {
  let die
  const { run, settled } = await open(200, () => new Promise((resolve, reject) => { die = reject }))
  const verdict = run("h('div', null, 'All is well')")
  run('main').querySelector = selector => selector === '.conditions' ? verdict : null
  die(new TypeError('Failed to fetch'))
  await settled()
  strictEqual(verdict.text, 'The state of the cluster is unknown')
})

await check('the group without a name has a page', async () => {
  const asked = []
  const { run } = await open(503, address => new Promise(() => asked.push(address)))
  run("location.hash = '#/groups/'; go()")
  strictEqual(asked.at(-1), 'live/groups/-?name=&')
})

await check('a span of time is rounded to the nearest', async () => {
  const { run } = await open(503)
  strictEqual(run('[1998, 2230, 59900, 216000000].map(span).join()'), '2 s,2.2 s,60 s,2.5 d')
})

await check('a header without a value is edited as such, and a message that the form cannot hold not at all', async () => {
  const { run } = await open(503)
  strictEqual(run("headerParameter(headerLine({ name: 'a', value: null })).join('=')"), 'escapedHeader=a')
  const canEdit = change => run(`canEdit(${JSON.stringify({ moreHeaders: 0, key: null, value: null, headers: [], ...change })})`)
  strictEqual(canEdit({ headers: [{ name: 'a', value: null }] }), true)
  strictEqual(canEdit({ headers: [{ name: '\ufffd', value: { text: '' } }] }), false)
  strictEqual(canEdit({ value: { text: 'a', cut: true } }), false)
  strictEqual(canEdit({ value: { text: '\n'.repeat(1_000_000) } }), false)
  strictEqual(canEdit({ value: { text: 'a'.repeat(1_000_000) } }), true)
  strictEqual(canEdit({ key: { base64: '/w==' } }), false)
})

const group = { name: 'readers', state: 'Stable', coordinator: 1, lag: null, lagMs: null, lagPerS: 0, lastChange: '', memberCount: 0, members: [] }

await check('the offsets of a group are shown while a partition has no leader', async () => {
  const { show } = await open(503)
  const positions = [{ topic: 'orders', partition: 0, committed: 1234, lag: null, lagMs: null }]
  match(show("group('readers')", { ...group, positions }), /orders.*1,234.*lag unknown/)
})

await check('the offsets of a group are hidden from a user who may not see its topics', async () => {
  const { show } = await open(503)
  const text = show("group('readers')", { ...group, positions: [], offsetsHidden: true })
  match(text, /Partitions hidden/)
  doesNotMatch(text, /Committed/)
})

await check('a group says what its numbers and its table lack', async () => {
  const { show } = await open(503)
  const positions = [{ topic: 'orders', partition: 0, committed: 1, lag: 7, lagMs: 5000 }]
  const answer = { ...group, lag: 7, lagMs: 5000, atLeast: ['lag', 'lagMs'], positions, positionCount: 4 }
  match(show("group('readers')", answer), /at least 7 behind , +at least 5 s.*3 more/)
})

await check('very long names are shortened', async () => {
  const { show } = await open(503)
  const long = 'n'.repeat(30_000)
  const members = [{ id: long, client: long, host: '/h', assigned: [{ topic: 'orders', partitions: [0] }] }]
  const positions = [{ topic: 'orders', partition: 0, committed: 1, lag: 0 }]
  const text = show(`group('${long}')`, { ...group, members, positions, lastChange: `${long} left at 2026-03-01T12:00:00Z` })
  doesNotMatch(text, /n{300}/)
  match(text, /Last rebalance: n+… at 2026-03-0\d \d\d:\d\d:00/)
})

await check('a stopped group names the command that deletes it, where the console may not', async () => {
  const { show } = await open(503)
  const stopped = { ...group, name: "it's", type: 'classic', lag: 11, positions: [] }
  match(show("group('it')", stopped), /ottla groups .*--delete --group='it'\\''s'/)
})

await check('a share group names the brokers whose deliveries are missing', async () => {
  const { show } = await open(503)
  const deliveries = { broker: 1, partitionCount: 0, otherLeaders: [2, 3], holdUps: [] }
  const text = show("group('workers')", { ...group, positions: [], positionCount: 2, deliveries })
  match(text, /cover 0 of 2 partitions.*broker 2 and of broker 3/)
  doesNotMatch(text, /In flight/)
})

await check('a share group names the keys that hold it up, unless they are hidden', async () => {
  const { show } = await open(503)
  const holdUps = ['a\u202eb', '', null].map((key, partition) => ({ topic: 'jobs', partition, offset: 7, records: 3, key }))
  const deliveries = { broker: 1, partitionCount: 0, otherLeaders: [], holdUps }
  const text = show("group('workers')", { ...group, positions: [], positionCount: 3, deliveries })
  match(text, /The key "a‹202e›b".*partition 0, with 3 unfinished records from offset 7.*The key "".*partition 1.*A key.*partition 2/)
})

await check('the readers of a topic are unknown while groups are missing', async () => {
  const { show } = await open(503)
  const topics = [{ name: 'orders', recordsPerS: 0, sizeBytes: 0, partitionCount: 1, readers: [], readerCount: null }]
  match(show('topics()', { found: 1, topics, groupsMissing: 'a reason' }), /Groups may be missing: a reason.*orders.*unknown/)
})

await check('a partition stands out only with enough records', async () => {
  const { run } = await open(503)
  const shown = (recordsPerS, sizeBytes, endOffset) => {
    const partitions = [0, 1, 2].map(partition => ({ partition, leader: 1, replicas: [1], inSync: [1], recordsPerS: 0, sizeBytes: 0, endOffset: 0 }))
    Object.assign(partitions[2], { recordsPerS, sizeBytes, endOffset })
    return run(`new Topic('orders').showPartitions(${JSON.stringify({ recordsPerS, partitions })})`).text
  }
  for (const few of [[0.1, 80, 1], [0, 80, 1], [0, 900_000, 1], [200, 16_000, 2000]]) doesNotMatch(shown(...few), /% of the/)
  match(shown(5000, 90_000, 5000), /Partition 2: 100 % of the records/)
  match(shown(0, 900_000, 5000), /Partition 2: 100 % of the data/)
})

await check('a mirror shows its lag, and what it cannot copy', async () => {
  const { run } = await open(503)
  const shown = it => run(`mirror(${JSON.stringify({ partitionCount: 4, mirror: it })})`).text
  const well = { source: 'old', state: 'copying', lag: 340, lagMs: 2000, reportCount: 4, problemCount: 0, problems: [] }
  match(shown(well), /Source old State copying, read-only Lag 340 records, 2 s$/)
  match(shown({ ...well, lag: null, reportCount: 3, problemCount: 3, problems: [{ partition: 1, problem: 'a cause' }] }),
    /Lag unknown Partition 1: +a cause And 2 more partitions No report for 1 partition:/)
  strictEqual(shown(undefined), '')
})

await check('the start page lists faults and repairs, and only if there are any', async () => {
  const { show } = await open(503)
  const page = findings => show('now()', { level: 'bad', sentence: '', others: [], recordsPerS: 0, refused: 'no right', findings })
  const replicas = [{ topic: 'orders', partition: 2, state: 'repairing', since: 0, damage: [{ first: 10, last: 19 }] }]
  const kept = [{ topic: 'bills', partition: 0, committed: 7, unconfirmed: 3 }]
  match(page({ replicas, replicaCount: 5, kept, keptCount: 1 }), /orders 2 under repair.*10 to 19 4 more.*bills 0 7 3.*salvage/)
  doesNotMatch(page({ replicas: [], replicaCount: 0, kept: [], keptCount: 0 }), /repaired|truncated/)
})

await check('moves show their progress, and the time left at their recent pace', async () => {
  const { show } = await open(503)
  const at = (movesTime, copiedBytes) =>
    ({ brokers: [], folders: [], movesTime, moveCount: 1, moves: [{ topic: 'orders', partition: 0, adding: [4], removing: [1], totalBytes: 9000, copiedBytes }] })
  const page = `{ const page = cluster(); page.add(${JSON.stringify(at(0, 1000))}); page }`
  match(show(page, at(5000, 2000)), /Copied 2.0 kB of 9.0 kB Time left 35 s/)
  match(show(page, at(5000, 1000)), /not catching up/)
  match(show(page, at(5000, null)), /Time left unknown/)
})

await check('a saved message has the form that ottla write takes', async () => {
  const { run } = await open(503)
  const saved = message => run(`savedLine('t', 3, ${JSON.stringify({ partition: 1, offset: 2, time: 7, key: null, headers: [], moreHeaders: 0, ...message })})`)
  const start = '{"topic":"t","partition":1,"offset":2,"timestamp":7,'
  strictEqual(
    saved({ key: { base64: '/w==' }, value: { text: '' }, headers: [{ name: 'h', value: null }, { name: 'h', value: { text: '<' } }] }),
    `${start}"keyBase64":"/w==","value":"","partitionCount":3,"headers":[{"key":"h","value":null},{"key":"h","value":"\\u003c"}]}\n`)
  // DecodedTest of the tools has the same checksum.
  strictEqual(
    saved({ value: { text: '\0\0\0\0\x01ä', schema: { id: 1 }, decoded: { text: '{"a":[9007199254740993,-2],"b":"<ä \\n"}' } } }),
    `${start}"key":null,"value":{"a":[9007199254740993,-2],"b":"\\u003cä \\n"},"valueSchemaId":1,` +
    '"valueOriginal":{"base64":"AAAAAAHDpA==","checksum":767036219},"partitionCount":3,"headers":[]}\n')
  match(saved({ value: { text: 'a', cut: true } }), /"incomplete":true/)
})

process.exit(failures === 0 ? 0 : 1)
