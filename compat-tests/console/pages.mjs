// Clicks through all pages of the console in Chromium, and prints a line for each case: PASS or FAIL, its name and the
// reason. With --pictures it also leaves pictures of each page, at three widths, light and dark, in
// compat-tests/target/console. The variable CASES is a pattern that chooses cases by their names.

import { ok, rejects, strictEqual } from 'node:assert'
import { createServer } from 'node:http'
import kafkajs from 'kafkajs'
import { chromium } from 'playwright-core'
import { actionCases } from './actions.mjs'
import { contentCases } from './content.mjs'
import { historyCases } from './history.mjs'
import { fits } from './layout.mjs'
import { letterCases } from './letters.mjs'
import { rejectParcel, startBroker, startLoad } from './load.mjs'
import { schemaCases } from './schemas.mjs'

const { ConfigResourceTypes } = kafkajs
const PATIENCE_MS = 30_000
const CHOSEN = new RegExp(process.env.CASES ?? '')
// More than a page lists, so that quiet-77 needs a search.
const QUIET_TOPICS = 150
const PAGES = { now: '#/', topics: '#/topics', topic: '#/topics/orders', ugly: '#/topics/ugly', groups: '#/groups', group: '#/groups/shipping', access: '#/access', cluster: '#/cluster' }

const broker = await startBroker(['--set', 'ottla.schemas.listener=:0', '--set', 'ottla.traffic.accounting.enable=true'])
const load = await startLoad(broker.bootstrap, QUIET_TOPICS)
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium', args: ['--no-sandbox'] })
let failures = 0

// Opens a page that must neither log an error nor ask another server for anything.
async function open (hash) {
  // waitForFunction evaluates code, which the Content-Security-Policy of the page forbids.
  const context = await browser.newContext({ bypassCSP: true })
  const page = await context.newPage()
  page.setDefaultTimeout(PATIENCE_MS)
  // A dozen pages start at once, each in a new process.
  page.setDefaultNavigationTimeout(4 * PATIENCE_MS)
  page.troubles = []
  page.on('console', message => message.type() === 'error' && page.troubles.push(message.text()))
  page.on('pageerror', error => page.troubles.push(error.message))
  page.on('request', request => request.url().startsWith(broker.console) || request.url().startsWith('data:') ||
    page.troubles.push(`asked ${request.url()}`))
  await page.goto(`${broker.console}/${hash}`)
  await page.locator('main h1').waitFor()
  return page
}

async function check (name, run) {
  if (!CHOSEN.test(name)) return
  try {
    await run()
    console.log(`PASS\t${name}`)
  } catch (error) {
    failures++
    console.log(`FAIL\t${name}\t${error.message.replace(/\s+/g, ' ').slice(0, 300)}`)
  }
}

const onPage = (hash, use) => async () => {
  const page = await open(hash)
  try {
    await use(page)
    strictEqual(page.troubles.length, 0, 'the page has had trouble')
  } catch (cause) {
    // A wait may have timed out because of a request that has failed.
    throw new Error([...page.troubles, cause.message].join('; '), { cause })
  } finally {
    await page.context().close()
  }
}

// Waits until the page of a topic shows other end offsets.
async function refreshed (page) {
  const ends = old => {
    const now = [...document.querySelectorAll('[data-column="End offset"]')].map(cell => cell.textContent).join()
    return now !== old && now
  }
  await page.waitForFunction(ends, await page.evaluate(ends))
}

// These cases mostly wait for the console's next looks at the cluster, so they run beside the others.
const waiting = []

waiting.push(check('a dead letter is found from its group, and sent back', onPage('#/groups', async page => {
  page.on('dialog', dialog => dialog.accept())
  await rejectParcel(broker.bootstrap, load)
  await page.getByRole('link', { name: 'packing' }).click()
  await page.locator('.figures div', { hasText: /Dead letters\s*1/ }).waitFor()
  // The history gets a value every 30 seconds.
  await page.locator('.history .reading', { hasText: /^0 records/ }).waitFor({ timeout: 6 * PATIENCE_MS })
  await fits(page, 'queue')
  await page.getByRole('link', { name: 'dlq.parcels' }).click()
  await page.locator('.message summary', { hasText: 'dead letter of parcels 0:0' }).click()
  await page.getByRole('button', { name: 'Send back' }).click()
  await page.getByText('Sent back as').waitFor()
  await fits(page, 'letter')
  await page.getByRole('link', { name: 'parcels 0:1' }).click()
  await page.locator('pre', { hasText: 'too heavy' }).waitFor()
})))

waiting.push(check('a group that keeps losing members leads to its record', onPage('#/groups', async page => {
  const [groupId, topic] = ['crashing', 'quiet-4']
  await load.producer.send({ topic, messages: ['fine', 'poison', 'later'].map(value => ({ value })) })
  await load.admin.setOffsets({ groupId, topic, partitions: [{ partition: 0, offset: '1' }] })
  await page.getByRole('link', { name: groupId }).click()
  for (let lost = 0; lost < 3; lost++) {
    const consumer = load.kafka.consumer({ groupId, maxWaitTimeInMs: 200 })
    const joined = new Promise(resolve => consumer.on(consumer.events.GROUP_JOIN, resolve))
    await consumer.subscribe({ topics: [topic] })
    await consumer.run({ autoCommit: false, eachMessage: async () => {} })
    await page.getByText((await joined).payload.memberId).waitFor()
    await consumer.disconnect()
  }
  await page.getByRole('link', { name: 'Now', exact: true }).click()
  await page.getByText('crashing has lost members').waitFor()
  await fits(page, 'stuck')
  await page.getByRole('link', { name: 'quiet-4 0:1' }).click()
  await page.locator('pre', { hasText: 'poison' }).waitFor()
  await fits(page, 'message')
})))

waiting.push(check('a topic that is created again shows its own messages and settings', async () => {
  const topic = 'quiet-3'
  const send = value => load.producer.send({ topic, messages: [{ value }] })
  await send('an old message')
  const page = await open(`#/topics/${topic}`)
  await page.locator('.message summary', { hasText: 'an old message' }).click()
  await load.admin.deleteTopics({ topics: [topic] })
  await load.admin.createTopics({ topics: [{ topic }], waitForLeaders: true })
  await send('a new message')
  // The console looks at many topics less often.
  await page.locator('.message summary', { hasText: 'a new message' }).waitFor({ timeout: 4 * PATIENCE_MS })
  const configEntries = [{ name: 'retention.ms', value: '7654321' }]
  await load.admin.alterConfigs({ resources: [{ type: ConfigResourceTypes.TOPIC, name: topic, configEntries }] })
  await page.getByText('7654321').waitFor()
  await page.context().close()
}))

waiting.push(check('the busiest of many topics is first, and others are found', onPage('#/topics', async page => {
  await page.locator('tbody tr:first-child a', { hasText: 'orders' }).first().waitFor()
  await page.keyboard.press('/')
  await page.keyboard.type('quiet-77')
  await page.getByRole('link', { name: 'quiet-77' }).waitFor()
  strictEqual(await page.getByRole('searchbox').inputValue(), 'quiet-77')
})))

waiting.push(check('a hot partition and a group that falls behind stand out', onPage('#/topics/orders', async page => {
  await page.locator('.columns .hot', { hasText: '2' }).waitFor()
  strictEqual(await page.locator('.columns .hot').count(), 1)
  await page.getByRole('link', { name: 'billing' }).click()
  await page.getByText(/growing by/).waitFor()
})))

waiting.push(check('messages arrive by themselves, but not while one is being read', onPage('#/topics/orders', async page => {
  const first = () => page.locator('.message').first().getAttribute('data-key')
  const before = await first()
  await page.waitForFunction(old => document.querySelector('.message').dataset.key !== old, before)
  // A click by the mouse takes several steps, between which the message may be replaced.
  await page.evaluate(() => document.querySelector('.message summary').click())
  await refreshed(page)
  const opened = await page.locator('.message[open]').getAttribute('data-key')
  await refreshed(page)
  strictEqual(await page.locator('.message[open]').getAttribute('data-key'), opened)
  await page.locator('.message[open] summary').click()
  await page.waitForFunction(old => document.querySelector('.message').dataset.key !== old, await first())
})))

waiting.push(...Object.entries(letterCases(load, onPage, fits)).map(([name, run]) => check(name, run)))
waiting.push(...Object.entries(actionCases(load, onPage, fits)).map(([name, run]) => check(name, run)))

waiting.push((async () => {
  for (const [name, run] of Object.entries(historyCases(onPage, fits, broker.bootstrap))) await check(name, run)
})())

await check('all pages are reached by the keyboard alone', onPage('#/', async page => {
  for (const title of ['Topics', 'Groups', 'Cluster']) {
    await page.getByRole('link', { name: title, exact: true }).focus()
    await page.keyboard.press('Enter')
    await page.locator('main h1', { hasText: title }).waitFor()
    strictEqual(await page.evaluate(() => document.activeElement.id), 'main')
  }
}))

await check('traffic is live without a reload', onPage('#/', async page => {
  await page.locator('.figures .in dd').filter({ hasText: /[1-9].*B\/s/ }).waitFor()
  const line = () => page.locator('.chart .in').getAttribute('d')
  const before = await line()
  await page.waitForFunction(old => document.querySelector('.chart .in').getAttribute('d') !== old, before)
}))

await check('a click on a partition shows its messages alone', onPage('#/topics/orders', async page => {
  await page.locator('.place', { hasText: /^2:/ }).first().waitFor()
  await page.getByRole('button', { name: /^Partition 3/ }).click()
  await page.waitForFunction(() => [...document.querySelectorAll('.place')].every(place => place.textContent.startsWith('3:')))
  strictEqual(await page.locator('select[name=partition]').inputValue(), '3')
}))

await check('a message is sent, shown, and sent again', onPage('#/topics/quiet-1', async page => {
  page.on('dialog', dialog => dialog.accept())
  await page.getByText('No messages here').waitFor()
  await page.getByText('Send a message').click()
  await page.getByLabel('Key', { exact: true }).fill('a key')
  await page.getByLabel('Value', { exact: true }).fill('from <i>the</i> browser')
  await page.getByRole('button', { name: 'Send', exact: true }).click()
  await page.getByText('at offset 0').waitFor()
  await page.locator('.message summary', { hasText: 'from <i>the</i> browser' }).click()
  await page.getByRole('button', { name: 'Send again' }).click()
  await page.getByText('at offset 1').waitFor()
}))

await check('no message becomes a part of the page', onPage('#/topics/ugly', async page => {
  strictEqual(await page.locator('.message').count(), 10)
  for (const summary of await page.locator('.message summary').all()) {
    await summary.click()
  }
  await page.getByRole('button', { name: /Show all/ }).click()
  await page.waitForFunction(() => [...document.querySelectorAll('pre')].some(text => text.textContent.length === 1_000_000))
  await page.locator('pre', { hasText: '"id": 12345678901234567890,' }).waitFor()
  await page.locator('pre', { hasText: 'ff fe 00 80' }).waitFor()
  strictEqual(await page.locator('main img, main script, main b').count(), 0)
  ok(!await page.evaluate(() => window.harmed))
}))

await check('a % in the address may stand for itself', async () => {
  const page = await open('#/topics')
  await page.evaluate(() => { location.hash = '#/topics/100%' })
  await page.getByText('there is no topic 100%').waitFor()
  await page.getByText('Nothing to show').waitFor()
  await page.context().close()
})

await check('a page of another site can neither read nor send', async () => {
  const site = createServer((request, answer) => answer.setHeader('Content-Type', 'text/html').end('<p>another site'))
  await new Promise(resolve => site.listen(0, '127.0.0.1', resolve))
  const context = await browser.newContext()
  try {
    const page = await context.newPage()
    await page.goto(`http://127.0.0.1:${site.address().port}`)
    const read = await page.evaluate(async console => {
      const messages = `${console}/api/topics/quiet-2/messages`
      await fetch(messages, { method: 'POST', mode: 'no-cors', body: 'forged' }).catch(() => {})
      await fetch(messages, { method: 'POST', headers: { 'X-Ottla-Console': '1' }, body: 'forged' }).catch(() => {})
      const topic = { method: 'POST', body: '{"name":"forged"}' }
      await fetch(`${console}/api/topics?apply`, { ...topic, mode: 'no-cors' }).catch(() => {})
      await fetch(`${console}/api/topics?apply`, { ...topic, headers: { 'X-Ottla-Console': '1' } }).catch(() => {})
      return fetch(messages).then(answer => answer.text(), () => 'refused')
    }, broker.console)
    strictEqual(read, 'refused')
    const stored = await (await fetch(`${broker.console}/api/topics/quiet-2/messages`)).json()
    strictEqual(stored.messages.length, 0)
    ok(!(await load.admin.listTopics()).includes('forged'))
  } finally {
    await context.close()
    site.close()
  }
})

for (const [name, hash] of Object.entries(PAGES)) {
  await check(`the page ${name} fits at all widths`, onPage(hash, page => fits(page, name)))
}

await Promise.all(waiting)
// These cases add groups and traffic, which would change what the others see.
await Promise.all(Object.entries({ ...contentCases(load, onPage, fits), ...schemaCases(broker, onPage, fits) }).map(([name, run]) => check(name, run)))
await check('seven refused clients leave the graphs on the first screen', onPage('#/', async page => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await load.admin.createTopics({ waitForLeaders: true, topics: [{ topic: 'keyed', configEntries: [{ name: 'cleanup.policy', value: 'compact' }] }] })
  // The page names up to three clients for each cause.
  const mistakes = [['quiet-100', 'x'.repeat(2_000_000)], ['keyed', 'no key'], ['no name!', 'x']]
  for (let client = 0; client < 7; client++) {
    const [topic, value] = mistakes[client % mistakes.length]
    const producer = new kafkajs.Kafka({ clientId: `lost-${client}`, brokers: [broker.bootstrap], logLevel: kafkajs.logLevel.NOTHING, retry: { retries: 0 } }).producer()
    await producer.connect()
    await rejects(producer.send({ topic, messages: [{ value }] }))
    await producer.disconnect()
  }
  await page.waitForFunction(() => new Set(document.querySelector('.conditions').textContent.match(/lost-\d/g)).size === 7)
  await fits(page, 'refused')
  const graph = await page.locator('.history figure').first().boundingBox()
  ok(graph.y + graph.height <= 720, `the first graph ends at ${graph.y + graph.height}`)
  await page.locator('.conditions summary').click()
  for (let client = 0; client < 7; client++) await page.locator('.conditions .state', { hasText: `lost-${client}` }).waitFor()
}))
await check('the figures of one broker name that broker', onPage('#/', async page => {
  for (const name of ['Produced to broker 1', 'Sent by broker 1', 'Errors of broker 1 in 5 s']) await page.locator('.figures dt', { hasText: name }).waitFor()
}))
await load.stop()
await check('an open page recovers when the broker has started again, and offers no changes that are off', async () => {
  const page = await open('#/topics')
  await broker.pause()
  await page.getByText('The broker does not respond').waitFor()
  await broker.start()
  await page.waitForFunction(() => document.getElementById('trouble').textContent === '')
  await page.getByRole('link', { name: 'orders' }).waitFor()
  await page.getByText('ottla.console.writes=all').waitFor()
  strictEqual(await page.getByRole('button', { name: 'New topic' }).count(), 0)
  strictEqual(await page.getByRole('link', { name: 'Subjects' }).count(), 0)
  await page.context().close()
})

await browser.close()
await broker.stop()
process.exit(failures === 0 ? 0 : 1)
