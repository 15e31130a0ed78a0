// A topic's owner, another team's member, an auditor and an administrator use the console in Chromium. Each step builds on
// those before it. Prints a line for each, and takes --pictures like pages.mjs.

import { deepStrictEqual, doesNotMatch, match, strictEqual } from 'node:assert'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import kafkajs from 'kafkajs'
import { chromium } from 'playwright-core'
import { submitLogin } from './form.mjs'
import { fits } from './layout.mjs'
import { startBroker, UGLY } from './load.mjs'

const PATIENCE_MS = 60_000
const PASSWORD = 'sesame'
const TEXTS = [UGLY.markup, UGLY.control, UGLY.reordered, UGLY.json, '=1+1,=2+2; @SUM(A1)\n-3\u009b', 'x'.repeat(5000)]
const FIND = 'a&b=100% ?#'
const CARD = JSON.stringify({ type: 'record', name: 'Card', fields: [{ name: 'holder', type: 'string' }, { name: 'cents', type: 'int' }] })

const allow = (type, name, ...operations) => ({ resource: { type, name, patternType: name.endsWith('.') ? 'prefix' : 'literal' }, operations })
const ACLS = {
  olga: [allow('topic', 'pay.', 'All'), allow('group', 'pay.', 'All')],
  sam: [allow('topic', 'ship.', 'Read', 'Write'), allow('topic', 'pay.notes', 'Read')],
  audrey: [allow('topic', '*', 'Describe', 'DescribeConfigs'), allow('group', '*', 'Describe'), { resource: { type: 'cluster' }, operations: ['Describe'] }]
}

const DECLARED = [
  { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'logins' }, stringData: { all: PASSWORD } },
  ...Object.entries({ 'pay.': { owner: '<b>Olga</b>', maxPartitions: 50 }, 'ship.': {} }).map(([topicPrefix, spec]) =>
    ({ apiVersion: 'ottla.io/v1', kind: 'KafkaTeam', metadata: { name: 'shipping' }, spec: { topicPrefix, ...spec } })),
  ...Object.entries(ACLS).map(([name, acls]) => ({
    apiVersion: 'kafka.strimzi.io/v1',
    kind: 'KafkaUser',
    metadata: { name },
    spec: { authentication: { type: 'scram-sha-512', password: { valueFrom: { secretKeyRef: { name: 'logins', key: 'all' } } } }, authorization: { type: 'simple', acls } }
  }))
]

const folder = await mkdtemp(join(tmpdir(), 'ottla-teams-'))
const SETTINGS = {
  'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
  'inter.broker.listener.name': 'PLAINTEXT',
  'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-512',
  'listener.name.plaintext.plain.sasl.jaas.config': `org.apache.kafka.common.security.plain.PlainLoginModule required user_admin="${PASSWORD}";`,
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:admin',
  'group.initial.rebalance.delay.ms': 0,
  'offsets.topic.num.partitions': 1,
  'ottla.schemas.listener': ':0',
  'ottla.provision.topics': 'pay.cards:1,pay.notes:3,pay.rates:1:1:compact,ship.parcels:1',
  'ottla.provision.files': folder
}

let broker, browser, page, link
const troubles = []

const button = name => page.getByRole('button', { name, exact: true })
const sees = text => page.getByText(text).first().waitFor()
const figure = text => page.locator('.figures div', { hasText: text }).waitFor()
const texts = selector => page.locator(selector).filter({ visible: true }).allInnerTexts()

// Opens a new browser profile.
async function open (address) {
  await page?.context().close()
  page = await (await browser.newContext()).newPage()
  page.setDefaultTimeout(PATIENCE_MS)
  page.on('pageerror', error => troubles.push(error.message))
  page.on('response', answer => answer.status() === 403 && troubles.push(answer.url()))
  page.on('dialog', dialog => dialog.accept())
  await page.goto(address)
}

async function logIn (user) {
  await open(broker.console)
  await submitLogin(page, user, PASSWORD)
}

// Opens a page, which must have exactly these buttons for changes, and no blank for a lacking right.
async function visit (path, title, offers, picture) {
  await page.goto(`${broker.console}/#/${path}`)
  await page.locator('main h1', { hasText: title }).waitFor()
  deepStrictEqual(await texts('.head button, td button, #send summary'), offers, path)
  doesNotMatch(await page.locator('main').innerText(), /hidden/i, path)
  if (picture) await fits(page, `team-${picture}`)
}

async function change (offer, fields = {}, picture) {
  await button(offer).click()
  for (const [name, value] of Object.entries(fields)) {
    await page.locator(`dialog [name="${name}"]`)[name === 'level' ? 'selectOption' : 'fill'](value)
  }
  await button('Preview').click()
  await page.locator('.plan').waitFor()
  const plan = await page.locator('.plan').innerText()
  if (picture) await fits(page, `team-${picture}`)
  await page.locator('.plan .main').click()
  await page.locator('dialog').waitFor({ state: 'detached' })
  return plan
}

async function fill () {
  const sasl = { mechanism: 'plain', username: 'admin', password: PASSWORD }
  const kafka = new kafkajs.Kafka({ brokers: [broker.bootstrap], sasl, logLevel: kafkajs.logLevel.NOTHING, connectionTimeout: PATIENCE_MS, retry: { retries: 10 } })
  const [producer, admin] = [kafka.producer(), kafka.admin()]
  try {
    await Promise.all([producer.connect(), admin.connect()])
    await producer.send({ topic: 'pay.notes', messages: [...TEXTS.map(value => ({ key: FIND, value, partition: 1 })), { value: 'other', partition: 1 }, { key: FIND, value: 'elsewhere', partition: 2 }] })
    await admin.setOffsets({ groupId: 'pay.billing', topic: 'pay.notes', partitions: [{ partition: 1, offset: '7' }] })
  } finally {
    await Promise.all([producer.disconnect(), admin.disconnect()])
  }
}

const OF_OWNER = ['Find hot keys', 'Change a setting', 'Register a schema', 'Add partitions', 'Empty topic', 'Delete topic', 'Send a message']

const STEPS = {
  async 'the owner sees her topics, with their records and retention' () {
    await logIn('olga')
    deepStrictEqual(await texts('nav a'), ['Now', 'Topics', 'Groups', 'Subjects', 'Teams', 'Cluster'])
    deepStrictEqual((await texts('[data-column=Topic]')).sort(), ['pay.cards', 'pay.notes', 'pay.rates'])
    await fits(page, 'team-owner-now')
    await visit('cluster', /^Cluster/, [])
    await visit('topics/pay.rates', 'pay.rates', OF_OWNER.filter(offer => offer !== 'Empty topic'))
    await figure(/Retention\s*compacted$/)
    await visit('topics/pay.notes', 'pay.notes', OF_OWNER, 'owner-topic')
    await Promise.all([figure(/Records\s*8$/), figure(/Retention\s*7 d/), sees('You may read and write.')])
  },

  async 'she sees the use of her team, and of no other' () {
    await visit('teams', 'Teams', [], 'owner-limits')
    deepStrictEqual(await texts('td'), ['pay.', '<b>Olga</b>', '3', '5 of 50', 'unbounded', '–', 'within limits'])
    await visit('topics/pay.notes', 'pay.notes', OF_OWNER)
  },

  async 'she saves what she finds, in full and as text' () {
    await page.getByRole('searchbox').fill(FIND)
    await page.keyboard.press('Enter')
    await page.locator('[name=partition]').selectOption('1')
    await button('Search the whole topic').click()
    await sees('Searched to the end: 6 found')
    const [download] = await Promise.all([page.waitForEvent('download'), button('Save 6 messages').click()])
    const file = await readFile(await download.path(), 'utf8')
    strictEqual(download.suggestedFilename(), 'pay.notes.jsonl')
    deepStrictEqual(file.trimEnd().split('\n').map(line => JSON.parse(line).value), TEXTS)
    doesNotMatch(file, /[<\u202e]|[^\P{Cc}\n]|(^|[,;]) *[=+@-]/mu)
    await button('Copy link').click()
    link = await page.locator('.link').innerText()
  },

  async 'she registers a schema, sends its sample, and sets the level' () {
    await visit('topics/pay.cards', 'pay.cards', OF_OWNER)
    await change('Register a schema', { schema: CARD })
    await page.getByText('Send a message').click()
    await page.getByLabel('The value is').waitFor()
    deepStrictEqual(JSON.parse(await page.getByLabel('Value', { exact: true }).inputValue()), { holder: '', cents: 0 })
    await button('Send').click()
    await sees('value decoded')
    await fits(page, 'team-owner-sample')
    await visit('subjects/pay.cards-value', 'pay.cards-value', ['New version', 'Set the level'])
    await change('New version')
    await change('Set the level', { level: 'BACKWARD_TRANSITIVE' }, 'owner-level')
    await figure(/Level\s*BACKWARD_TRANSITIVE/)
  },

  async 'the next user of her browser has to log in, and her link shows him the same search' () {
    await logIn('olga')
    await button('Log out').click()
    await sees('You are logged out')
    doesNotMatch(await page.locator('body').innerText(), /pay\.|olga/)
    await submitLogin(page, 'sam', PASSWORD)
    await page.goto(link)
    await sees('Searched to the end: 6 found')
    deepStrictEqual([await page.getByRole('searchbox').inputValue(), await page.locator('[name=partition]').inputValue()], [FIND, '1'])
    await page.locator('.message summary').first().click()
    deepStrictEqual(await texts('.head button, .message button, #send'), ['Find hot keys'])
    await fits(page, 'team-member-link')
  },

  async 'a password in the address logs her in, and is gone after her logout' () {
    await open(`${broker.console.replace('//', `//olga:${PASSWORD}@`)}/#/topics/pay.notes`)
    await page.locator('[name=partition]').selectOption('2')
    await button('Copy link').click()
    strictEqual(await page.locator('.link').innerText(), `${broker.console}/#/topics/pay.notes?partition=2`)
    await button('Log out').click()
    await sees('You are logged out')
    await page.reload()
    await submitLogin(page, 'sam', PASSWORD)
    deepStrictEqual(await texts('#user bdi'), ['sam'])
  },

  async 'he writes only to the topics of his team' () {
    await visit('topics', 'Topics 2', ['Find hot keys'])
    await visit('groups', 'Groups 0', [])
    await visit('subjects', 'Subjects 0', ['Register a schema'])
    await change('Register a schema', { subject: 'ship.labels-value', schema: CARD })
    await visit('subjects/ship.labels-value', 'ship.labels-value', ['New version'])
    await visit('topics/ship.parcels', 'ship.parcels', ['Find hot keys', 'Register a schema', 'Send a message'])
    await page.getByText('Send a message').click()
    await button('Send').click()
    await page.locator('.message summary').click()
    await button('Send again').click()
    await sees('Stored in partition 0 at offset 1')
    await button('Find hot keys').click()
    await sees(/Sampled at|No recent records/)
    deepStrictEqual(troubles, [])
    await visit('topics/pay.cards', 'pay.cards', [], 'member-refused')
    await sees('You may not see this')
    await page.close()
    deepStrictEqual([...new Set(troubles.splice(0))], [`${broker.console}/live/topics/pay.cards`])
  },

  async 'the auditor sees all rights, no message and no button' () {
    await logIn('audrey')
    const titles = { topics: /^Topics/, cluster: /^Cluster/, 'groups/pay.billing': 'pay.billing', subjects: 'Subjects 2', 'subjects/pay.cards-value': 'pay.cards', 'access/users/olga': 'olga' }
    for (const [path, title] of Object.entries(titles)) await visit(path, title, [])
    await visit('topics/pay.notes', 'pay.notes', [], 'auditor-topic')
    await sees('You may not read the messages')
    deepStrictEqual(await texts('[data-key^="row User:"] td'), ['admin super user', 'yes', 'yes', 'olga', 'yes', 'yes', 'sam', 'yes', 'no'])
    await visit('access/users', 'Users 4', [], 'auditor-users')
    await page.getByRole('row', { name: 'admin super user PLAIN' }).waitFor()
    await visit('access/acls', 'ACLs', [])
    await page.getByRole('searchbox').fill('pay.cards')
    await page.locator('section tr', { hasText: 'topics beginning with pay.' }).waitFor()
    await fits(page, 'team-auditor-acls')
  },

  async "the owner's other buttons work" () {
    await logIn('olga')
    await visit('groups/pay.billing', /^pay.billing/, ['Reset offsets', 'Delete group'])
    await change('Reset offsets')
    await change('Delete group')
    await visit('topics', 'Topics 3', ['Find hot keys', 'New topic'])
    await change('New topic', { topic: 'pay.loans' })
    await visit('topics/pay.notes', 'pay.notes', OF_OWNER)
    await change('Change a setting', { setting: 'retention.ms', value: '-1' })
    await change('Empty topic')
    await Promise.all([figure(/Records\s*0$/), figure(/Retention\s*forever/)])
    await change('Add partitions')
    await change('Delete topic')
  },

  async 'the administrator is told that a declared user returns' () {
    await logIn('admin')
    await page.goto(`${broker.console}/#/access/users/sam`)
    const plan = await change('Delete user', {}, 'declared')
    match(plan, /brings this back with the declared password.*Delete the user anyway/s)
    doesNotMatch(plan, /cannot be undone/)
  }
}

try {
  await writeFile(join(folder, 'users.yaml'), DECLARED.map(resource => JSON.stringify(resource)).join('\n---\n'))
  broker = await startBroker(Object.entries(SETTINGS).flatMap(setting => ['--set', setting.join('=')]))
  await fill()
  const args = ['--no-sandbox', '--no-proxy-server', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost']
  browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium', args })
  for (const [name, run] of Object.entries(STEPS)) {
    await run().catch(async error => {
      console.log(`FAIL\t${name}\n${broker.output}\n${await page.locator('body').innerText().catch(() => '')}`)
      throw error
    })
    deepStrictEqual(troubles, [], name)
    console.log(`PASS\t${name}`)
  }
} finally {
  await browser?.close()
  await broker?.stop()
  await rm(folder, { recursive: true, force: true })
}
