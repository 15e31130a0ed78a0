// Does an operator's everyday work in Chromium, behind nginx with another name, on a broker with logins and ACLs. Each
// step builds on those before it. Prints a line for each, and takes --pictures like pages.mjs.

import { deepStrictEqual, match, ok, rejects, strictEqual } from 'node:assert'
import { setTimeout as sleep } from 'node:timers/promises'
import kafkajs from 'kafkajs'
import { chromium } from 'playwright-core'
import { submitLogin } from './form.mjs'
import { fits } from './layout.mjs'
import { startBroker } from './load.mjs'
import { startNginx } from './nginx.mjs'

const NAME = 'console.example.test'
const PATIENCE_MS = 60_000
const SEARCH_PATIENCE_MS = 900_000
const [RECORDS, RECORDS_OF_BATCH, PARTITIONS] = [1_000_000, 500, 4]
const MARKUP = '<img src onerror>'
const ADMIN = { mechanism: 'plain', username: 'admin', password: 'of-admin' }
const CLERK = { mechanism: 'scram-sha-512', username: `ann/${MARKUP}`, password: 'of-the-clerk' }
const NEEDLE = { weight: 4711, to: { city: MARKUP } }

const SETTINGS = {
  'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
  'inter.broker.listener.name': 'PLAINTEXT',
  'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-512',
  'listener.name.plaintext.plain.sasl.jaas.config': `org.apache.kafka.common.security.plain.PlainLoginModule required user_admin="${ADMIN.password}";`,
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:admin',
  'ottla.schemas.listener': ':0',
  'ottla.http.host.names': NAME
}

const ADDRESS = { type: 'record', name: 'Address', fields: [{ name: 'city', type: 'string' }] }
const parcel = (...more) =>
  JSON.stringify({ type: 'record', name: 'Parcel', fields: [{ name: 'weight', type: 'int' }, { name: 'to', type: ADDRESS }, ...more] }, null, 2)

let broker, proxy, browser, page

const button = name => page.getByRole('button', { name, exact: true })
const link = name => page.getByRole('link', { name, exact: true })
const inDialog = name => page.locator(`dialog [name="${name}"]`)
const sees = text => page.getByText(text).first().waitFor()

async function open ({ username, password }, hash) {
  const opened = await browser.newPage()
  opened.setDefaultTimeout(PATIENCE_MS)
  opened.troubles = []
  opened.on('pageerror', error => opened.troubles.push(error.message))
  await opened.goto(`${proxy.url}/${hash}`)
  await submitLogin(opened, username, password)
  return opened
}

async function confirm (verb, picture) {
  await fits(page, `${picture}-form`)
  await button('Preview').click()
  await button(verb).waitFor()
  await fits(page, `${picture}-preview`)
  strictEqual(await page.locator('img').count(), 0)
  await button(verb).click()
  await page.locator('dialog').waitFor({ state: 'detached' })
}

async function asClient (sasl, kind, use) {
  const client = new kafkajs.Kafka({ brokers: [broker.bootstrap], sasl, logLevel: kafkajs.logLevel.NOTHING, connectionTimeout: PATIENCE_MS })[kind]()
  try {
    await client.connect()
    return await use(client)
  } finally {
    await client.disconnect()
  }
}

// Sends light parcels by the schema with the id 1.
const produce = (sasl, count) => asClient(sasl, 'producer', async producer => {
  const values = Array.from({ length: RECORDS_OF_BATCH }, (_, i) => Buffer.from([0, 0, 0, 0, 1, 2 * (i % 60), 12, ...Buffer.from('Prague')]))
  for (let batch = 0; batch < count / RECORDS_OF_BATCH; batch++) {
    await producer.send({ topic: 'parcels', messages: values.map(value => ({ partition: batch % PARTITIONS, value })) })
  }
})

const STEPS = {
  async 'partitions are added' () {
    await button('Add partitions').click()
    await inDialog('partitions').fill(String(PARTITIONS))
    await confirm('Add the partitions', 'partitions')
    await sees('4 partitions, all replicas in sync')
  },

  async 'a schema is registered' () {
    await button('Register a schema').click()
    await inDialog('schema').fill(parcel())
    await confirm('Register the schema', 'register')
    await sees('Registered parcels-value, version 1 with the id 1')
  },

  async 'a record is sent by the schema, after a refusal that names the field' () {
    await produce(ADMIN, RECORDS / 2)
    await page.getByText('Send a message').click()
    await page.getByLabel('The value is').waitFor()
    await page.locator('#send [name=to]').selectOption('2')
    await page.getByLabel('Value', { exact: true }).fill('{"weight":1,"to":{"city":7}}')
    await button('Send').click()
    await sees(/Nothing was sent.*city/)
    await fits(page, 'encode')
    await page.getByLabel('Value', { exact: true }).fill(JSON.stringify(NEEDLE))
    await button('Send').click()
    await sees('Stored in partition 2 at offset 125,000')
    await page.getByText('Send a message').click()
    await produce(ADMIN, RECORDS / 2)
  },

  async 'a search shows its progress, and stops' () {
    await page.getByLabel('Where').fill('weight > 100')
    await page.keyboard.press('Enter')
    await sees('the condition cannot be read')
    await page.getByLabel('Where').fill('value.weight > 100 and value.to.city ~ img')
    // The second step gets no answer, so that the search still runs on the fastest machine.
    const isLaterStep = url => url.searchParams.has('next')
    await page.route(isLaterStep, () => {})
    await button('Search the whole topic').click()
    await sees(/Searching at \d+ %: \d found in [1-9]/)
    await fits(page, 'searching')
    await Promise.all([page.waitForEvent('requestfailed', request => isLaterStep(new URL(request.url()))), button('Stop').click()])
    await sees('Stopped at')
    await page.unroute(isLaterStep)
  },

  async 'it goes on, and finds the record among a million' () {
    await button('Go on').click()
    await page.getByText('Searched to the end').waitFor({ timeout: SEARCH_PATIENCE_MS })
    match(await page.locator('.progress').innerText(), /: 1 found in 1,000,001 messages/)
    await page.locator('.message summary', { hasText: '2:125000value decoded' }).click()
    deepStrictEqual(JSON.parse(await page.locator('.message pre').textContent()), NEEDLE)
    await fits(page, 'found')
  },

  async 'a new version is refused until it is compatible' () {
    await link('parcels-value').click()
    await button('New version').click()
    await inDialog('schema').fill(parcel({ name: 'note', type: 'string' }))
    await button('Preview').click()
    await page.getByRole('alert').getByText('note').waitFor()
    await inDialog('schema').fill(parcel({ name: 'note', type: 'string', default: MARKUP }))
    await confirm('Register the schema', 'version')
    await sees('Differences from version 1 to 2')
  },

  async 'a user is created, and has no rights' () {
    await link('Access').click()
    await button('New user').click()
    await inDialog('user').fill(CLERK.username)
    for (const name of ['password', 'again']) await inDialog(name).fill(CLERK.password)
    await confirm('Set the password', 'new-user')
    await page.getByRole('cell', { name: 'SCRAM-SHA-512' }).waitFor()
    await page.locator('#outcome a').click()
    await page.getByRole('row', { name: 'all topics nothing' }).waitFor()
    await rejects(produce(CLERK, RECORDS_OF_BATCH), /Topic authorization failed/)
  },

  async 'the user gets a right, and can use it' () {
    await button('Add ACLs').click()
    await inDialog('match').selectOption('PREFIXED')
    await inDialog('resource').fill('parc')
    await inDialog('WRITE').check()
    await confirm('Add the ACLs', 'new-acl')
    await page.getByRole('row', { name: 'topics beginning with parc Write, Describe' }).waitFor()
    await produce(CLERK, RECORDS_OF_BATCH)
  },

  async 'the audit log has one line for the right, and no password' () {
    const lines = () => broker.output.split('\n').filter(line => line.includes('"acl-created"'))
    for (const endMs = Date.now() + PATIENCE_MS; lines().length === 0 && Date.now() < endMs;) await sleep(50)
    strictEqual(lines().length, 1)
    const { user, address, principal, permission, operation, type, pattern, name } = JSON.parse(lines()[0].split(' changes - ')[1])
    deepStrictEqual([user, address, principal, permission, operation, type, pattern, name],
      ['User:admin', '127.0.0.1', `User:${CLERK.username}`, 'ALLOW', 'WRITE', 'TOPIC', 'PREFIXED', 'parc'])
    ok(!broker.output.includes(CLERK.password))
  },

  async 'the user gets a quota, and is in each list' () {
    await button('Set a quota').click()
    await inDialog('value').fill('2000000')
    await confirm('Change the quota', 'new-quota')
    await page.getByRole('cell', { name: '2.0 MB/s' }).waitFor()
    await fits(page, 'user')
    await page.getByRole('searchbox').fill('parcels')
    await page.keyboard.press('Enter')
    await page.getByRole('row', { name: 'topic parcels Write, Describe' }).waitFor()
    for (const title of ['Users', 'Quotas', 'ACLs']) {
      await link(title).click()
      await page.getByRole('heading', { name: `${title} ${title === 'Users' ? 2 : 1}` }).waitFor()
      await link(CLERK.username).waitFor()
      await fits(page, title.toLowerCase())
    }
  },

  async 'the lists are hidden from that user' () {
    const own = await open(CLERK, '#/access/acls')
    await own.getByText('Hidden, since ACLs need Describe on the cluster').waitFor()
    await fits(own, 'hidden')
    await own.close()
  },

  async 'the right and the user are removed' () {
    await button('Remove').click()
    await confirm('Remove the ACL', 'remove-acl')
    await sees('No ACL found')
    await rejects(produce(CLERK, RECORDS_OF_BATCH), /Topic authorization failed/)
    await page.locator('#outcome a').click()
    await button('Delete user').click()
    await confirm('Delete the user', 'delete-user')
    await page.getByRole('cell', { name: 'none', exact: true }).waitFor()
  },

  async 'the topic is emptied' () {
    await page.goto(`${proxy.url}/#/topics/parcels`)
    await button('Empty topic').click()
    await confirm('Delete the messages', 'empty')
    await sees('No messages here')
  }
}

try {
  broker = await startBroker(Object.entries(SETTINGS).flatMap(setting => ['--set', setting.join('=')]))
  await asClient(ADMIN, 'admin', admin => admin.createTopics({ topics: [{ topic: 'parcels' }], waitForLeaders: true }))
  proxy = await startNginx(NAME, broker.console)
  const args = ['--no-sandbox', '--no-proxy-server', `--host-resolver-rules=MAP ${NAME} 127.0.0.1, MAP * ~NOTFOUND`]
  browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium', args })
  page = await open(ADMIN, '#/topics/parcels')
  for (const [name, run] of Object.entries(STEPS)) {
    await run().catch(async error => {
      console.log(`FAIL\t${name}\n${await page.locator('body').innerText()}\n${broker.output}`)
      throw error
    })
    deepStrictEqual([page.troubles, await page.locator('img').count()], [[], 0], name)
    console.log(`PASS\t${name}`)
  }
} finally {
  await browser?.close()
  await proxy?.stop()
  await broker?.stop()
}
