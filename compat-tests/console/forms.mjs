// Checks in Chromium that forms and lists show the state of the last action, act on what they show, and say beforehand
// what will happen. Prints a line for each case, and takes --pictures and CASES like pages.mjs.

import { strictEqual } from 'node:assert'
import { setTimeout } from 'node:timers/promises'
import kafkajs from 'kafkajs'
import { chromium } from 'playwright-core'
import { binCases } from './bin.mjs'
import { submitLogin } from './form.mjs'
import { listCases } from './lists.mjs'
import { startBroker } from './load.mjs'
import { previewCases } from './previews.mjs'
import { sendCases } from './sends.mjs'

const PATIENCE_MS = Number(process.env.PATIENCE_MS ?? 60_000)
const CHOSEN = new RegExp(process.env.CASES ?? '')
const PASSWORD = 'sesame'
const SETTINGS = {
  'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
  'inter.broker.listener.name': 'PLAINTEXT',
  'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-512',
  'listener.name.plaintext.plain.sasl.jaas.config': `org.apache.kafka.common.security.plain.PlainLoginModule required user_admin="${PASSWORD}" user_bob="${PASSWORD}";`,
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:admin;User:bob;User:root',
  'offsets.topic.num.partitions': 1,
  'ottla.schemas.listener': ':0'
}

const broker = await startBroker(Object.entries(SETTINGS).flatMap(setting => ['--set', setting.join('=')]))
const sasl = { mechanism: 'plain', username: 'admin', password: PASSWORD }
const kafka = new kafkajs.Kafka({ brokers: [broker.bootstrap], sasl, logLevel: kafkajs.logLevel.NOTHING, connectionTimeout: 60_000, retry: { retries: 10 } })
const [producer, admin] = [kafka.producer(), kafka.admin()]
let browser, session

async function api (path, body) {
  const headers = { Authorization: `Basic ${btoa(`admin:${PASSWORD}`)}`, 'X-Ottla-Console': '1' }
  const answer = await fetch(`${broker.console}/api/${path}`, { method: body ? 'POST' : 'GET', headers, body: body && JSON.stringify(body) })
  const text = await answer.text()
  strictEqual(answer.status, 200, text)
  return JSON.parse(text)
}

// What the cases can do besides clicking.
const cluster = {
  admin,
  producer,
  api,
  password: PASSWORD,
  change: async (path, wish, secrets) => api(`${path}?apply`, { ...await api(path, wish), ...secrets }),
  // A new address gets no response that the broker has kept.
  stored: async (topic, find = '') => (await api(`topics/${topic}/messages?find=${find}&at=${Date.now()}`)).messages.map(it => `${it.partition}:${it.value?.text}`).sort(),
  async create (topic, numPartitions, messages = []) {
    await admin.createTopics({ waitForLeaders: true, topics: [{ topic, numPartitions }] })
    if (messages.length > 0) await producer.send({ topic, messages })
    // The page of a topic that the console has not seen yet would ask again only after seconds.
    const endMs = Date.now() + 60_000
    while (!await api(`topics/${topic}`).catch(failure => Date.now() > endMs && Promise.reject(failure))) await setTimeout(100)
  },
  async open (page, path) {
    await page.goto(`${broker.console}/#/${path}`)
    await page.locator('main h1').waitFor()
  }
}

async function newContext (storageState) {
  // waitForFunction evaluates code, which the Content-Security-Policy of the page forbids.
  const context = await browser.newContext({ storageState, bypassCSP: true, timezoneId: 'Asia/Tokyo' })
  context.setDefaultTimeout(PATIENCE_MS)
  context.setDefaultNavigationTimeout(60_000)
  return context
}

async function logIn () {
  const context = await newContext()
  const page = await context.newPage()
  page.setDefaultTimeout(60_000)
  await page.goto(broker.console)
  await submitLogin(page, 'admin', PASSWORD)
  session = await context.storageState()
  await context.close()
}

async function check (name, run) {
  const context = await newContext(session)
  const faults = []
  context.on('weberror', fault => faults.push(fault.error().message))
  try {
    await run(await context.newPage())
    strictEqual(faults.join(), '')
    console.log(`PASS\t${name}`)
  } catch (error) {
    process.exitCode = 1
    console.log(`FAIL\t${name}\t${[...faults, error.message].join('; ').replace(/\s+/g, ' ').slice(0, 500)}`)
  } finally {
    await context.close()
  }
}

try {
  await Promise.all([producer.connect(), admin.connect()])
  browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium', args: ['--no-sandbox'] })
  await logIn()
  // The last case of sending ends the session.
  for (const [name, run] of Object.entries({ ...listCases(cluster), ...previewCases(cluster), ...binCases(cluster), ...sendCases(cluster) })) {
    if (CHOSEN.test(name)) await check(name, run)
  }
} finally {
  await browser?.close()
  await Promise.all([producer.disconnect(), admin.disconnect()])
  await broker.stop()
}
