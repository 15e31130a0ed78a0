// Sends messages in Chromium while the leader of their partition changes, in a cluster of three nodes.

import { deepStrictEqual, match } from 'node:assert'
import { crc32 } from 'node:zlib'
import kafkajs from 'kafkajs'
import { chromium } from 'playwright-core'
import { button, sees, typeMessage } from './form.mjs'
import { startCluster } from './load.mjs'

const PATIENCE_MS = 60_000
const NAME = 'a send during a change of the leader waits for the next leader, and stores its message once, where its key belongs'

const KEYS = Array.from({ length: 60 }, (_, index) => `order-${index}`)
const byLibrdkafka = key => crc32(key) % 3
const byJava = key => kafkajs.Partitioners.DefaultPartitioner()({ partitionMetadata: [0, 1, 2].map(partitionId => ({ partitionId })), message: { key } })

const cluster = await startCluster()
let browser

async function api (path, body) {
  const answer = await fetch(`${cluster.consoleOf(1)}/api/${path}`, { method: body ? 'POST' : 'GET', headers: { 'X-Ottla-Console': '1' }, body: JSON.stringify(body) })
  return answer.json()
}

try {
  browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium', args: ['--no-sandbox'] })
  const page = await browser.newPage()
  page.setDefaultTimeout(PATIENCE_MS)
  await api('topics?apply', await api('topics', { name: 'orders', partitions: 3, replicas: 3 }))
  await page.goto(`${cluster.consoleOf(1)}/#/topics/orders`)
  await sees(page, '3 partitions, all replicas in sync')
  await Promise.all([0, 1, 2].map(async partition => {
    for (const key of KEYS.filter(one => byLibrdkafka(one) === partition)) await api(`topics/orders/messages?key=${key}&partition=${partition}`, 'before')
  }))
  const { activeController } = await api('cluster')
  const { partition, leader } = (await api('topics/orders')).partitions.find(one => one.leader !== 1 && one.leader !== activeController)
  await typeMessage(page, 'during')
  await page.getByLabel('Key', { exact: true }).fill(KEYS.find(key => byLibrdkafka(key) === partition && byJava(key) !== partition))

  // A frozen leader stays the leader for seconds. It dies with the console's connection open.
  const { process: pid } = cluster.nodes.find(node => node.id === leader)
  process.kill(pid, 'SIGSTOP')
  try {
    await Promise.all([page.waitForRequest(request => request.method() === 'POST'), button(page, 'Send').click()])
    await page.evaluate(() => fetch('api/me'))
  } finally {
    process.kill(pid, 'SIGKILL')
  }
  match(await page.getByRole('status').filter({ hasText: /stored|sent|refused|respond/i }).last().innerText(), new RegExp(`^Stored in partition ${partition} `))
  await page.locator('.message', { hasText: 'during' }).waitFor()
  deepStrictEqual((await api(`topics/orders/messages?find=during`)).messages.map(message => message.value.text), ['during'])
  console.log(`PASS\t${NAME}`)
} catch (error) {
  console.log(`FAIL\t${NAME}`)
  throw error
} finally {
  await browser?.close()
  await cluster.stop()
}
