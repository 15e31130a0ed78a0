// The cases of pages.mjs about graphs and the colours of JSON.

import { deepStrictEqual, match, ok, strictEqual } from 'node:assert'
import kafkajs from 'kafkajs'
import { inventHistory, shopTraffic } from './invented.mjs'
import { UGLY } from './load.mjs'

const MINUTE_MS = 60_000

// The lag is 1,000 for each minute of a point's age. It is unknown from 20 to 30 minutes ago.
const lagAt = (path, field, ageMs) => (ageMs > 20 * MINUTE_MS && ageMs < 30 * MINUTE_MS ? null : ageMs / 60)

async function showInvented (page, valueAt, more) {
  await inventHistory(page, valueAt, more)
  await page.reload()
  await page.locator('.history').waitFor()
}

const reads = (page, text) => page.locator('.history .reading', { hasText: text }).waitFor()

async function pointAtValues (page, fits) {
  await showInvented(page, lagAt)
  const plot = page.getByRole('slider', { name: 'Lag' })
  await reads(page, /^0 records/)
  deepStrictEqual(await page.locator('.history .amount').allTextContents(), ['0', '20K', '40K', '60K'])
  strictEqual((await page.locator('.history .curve').getAttribute('d')).match(/M/g).length, 2, 'the line breaks at the gap')
  strictEqual(await page.locator('.history .gap').count(), 1)

  await plot.press('ArrowLeft')
  await reads(page, /^500 records/)
  await plot.press('Home')
  match(await plot.getAttribute('aria-valuetext'), /\d\d:\d\d:[03]0: 59,500 records$/)
  await plot.press('Escape')
  await page.locator('.tip').waitFor({ state: 'detached' })

  const { x, y, width } = await page.locator('.history .chart').boundingBox()
  const at = minutesAgo => ({ x: x + width * (119 - 2 * minutesAgo) / 119, y: y + 20 })
  await page.mouse.move(at(25).x, at(25).y)
  await reads(page, 'no data')
  const chart = await page.locator('.history .chart').boundingBox()
  ok((await page.locator('.tip').boundingBox()).y >= chart.y + chart.height, 'the tip covers no value')
  await page.mouse.move(0, 0)
  await page.locator('.tip').waitFor({ state: 'detached' })

  const touch = await page.context().newCDPSession(page)
  await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [at(10)] })
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await reads(page, '10,000 records')
  await fits(page, 'history-group', '.history')

  await page.getByRole('button', { name: 'Last day' }).click()
  await page.locator('.history .amount', { hasText: '1.5M' }).waitFor()
  await plot.press('ArrowLeft')
  await page.locator('.tip', { hasText: /\d\d:\d[05] to \d\d:\d[05]/ }).waitFor()
  await reads(page, /^5,000 records/)
  await fits(page, 'history-day', '.history')
}

async function graphsFit (page, fits, name) {
  const now = { recordsPerS: 1840, bytesPerS: 999_900, sizeBytes: 7.4e11 }
  await showInvented(page, (path, field, ageMs) => (ageMs === 45 * MINUTE_MS ? null : now[field] * shopTraffic(ageMs)))
  deepStrictEqual(await page.locator('.history figcaption > :first-child').allTextContents(), ['Records produced', 'Bytes produced', 'Size'])
  await page.getByRole('slider', { name: 'Bytes produced' }).press('PageDown')
  strictEqual(await page.locator('.history .cursor circle').count(), 3, 'all graphs show the same time')
  await fits(page, name, '.history')
}

async function jsonHasColours (page) {
  const message = page.locator('.message', { hasText: '12345678901234567890' })
  strictEqual(await message.locator('summary .value').textContent(), UGLY.json)
  await message.locator('summary').click()
  await message.locator('pre .json-number').waitFor()
  deepStrictEqual(await message.locator('pre .json-name').allTextContents(), ['"id"', '"text"', '"none"'])
  deepStrictEqual(await message.locator('pre .json-string').allTextContents(), ['"a, {b}: \\"c\\""'])
  strictEqual(await page.locator('.message:has([class^=json-])').count(), 1, 'other texts have no colours')
  strictEqual(await page.locator('main h2').filter({ visible: true }).first().textContent(), 'Messages')
}

const MARKUP_ID = '<b>a&b</b>/..?x#'

async function trafficLeadsToAClient (page, fits, bootstrap) {
  const admin = new kafkajs.Kafka({ clientId: MARKUP_ID, brokers: [bootstrap], logLevel: kafkajs.logLevel.NOTHING }).admin()
  await admin.connect()
  await admin.listTopics()
  await admin.disconnect()
  await page.getByRole('link', { name: 'Traffic', exact: true }).click()
  const client = page.getByRole('link', { name: MARKUP_ID })
  await client.waitFor({ timeout: 5 * MINUTE_MS })
  await fits(page, 'traffic')
  await client.click()
  await page.locator('main h1', { hasText: `Traffic of client ${MARKUP_ID}` }).waitFor()
  deepStrictEqual(await page.locator('.history figcaption > :first-child').allTextContents(), ['Bytes in', 'Bytes out', 'Requests', 'Throttled'])
  await page.getByRole('link', { name: 'ANONYMOUS' }).click()
  await page.locator('main h1', { hasText: 'Traffic of user ANONYMOUS' }).waitFor()
  await reads(page, /[1-9].* requests\/s/)
  await fits(page, 'traffic-user')

  await page.getByRole('link', { name: 'Topics', exact: true }).click()
  await page.getByRole('button', { name: 'Find hot keys' }).click()
  await page.locator('.heat').getByText('User ANONYMOUS').waitFor()
  await fits(page, 'traffic-hot', '.heat')
}

export const historyCases = (onPage, fits, bootstrap) => ({
  'a topic gets a history of its traffic': onPage('#/topics/orders', async page => {
    await page.locator('.history .reading', { hasText: /[1-9].* records\/s/ }).waitFor({ timeout: 5 * MINUTE_MS })
    await page.getByText('when this broker started').waitFor()
    await fits(page, 'history-new', '.history')
  }),
  'the traffic leads to the graphs of a client and of its user': onPage('#/', page => trafficLeadsToAClient(page, fits, bootstrap)),
  'a graph has axes and gaps, and tells its values to keys, a mouse and a finger': onPage('#/groups/billing', page => pointAtValues(page, fits)),
  'the graphs of the cluster share the pointer, and fit': onPage('#/', page => graphsFit(page, fits, 'history-cluster')),
  'the graphs of a topic share the pointer, and fit': onPage('#/topics/quiet-5', page => graphsFit(page, fits, 'history-topic')),
  'a topic without room in the history says so': onPage('#/topics/quiet-5', async page => {
    await showInvented(page, () => null, { kept: false, full: true })
    ok(await page.getByText('The console keeps the history of 1,500 topics').isVisible())
    strictEqual(await page.locator('.history .graph').count(), 0)
  }),
  'the messages of a topic come first, and JSON has colours': onPage('#/topics/ugly', jsonHasColours)
})
