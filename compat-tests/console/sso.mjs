// Logs in and out in Chromium through a real OpenID provider, at a broker that has only OAuth. Prints a line for each
// case, and takes --pictures like pages.mjs.

import { deepStrictEqual, doesNotMatch, match, ok, strictEqual } from 'node:assert'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { createServer, request } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { chromium } from 'playwright-core'
import { fits } from './layout.mjs'
import { startBroker } from './load.mjs'
import { AUDIENCE, CLIENT, startProvider } from './provider.mjs'

const PATIENCE_MS = 60_000
const PROXY = 'console.test'
const LAUNCH = {
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--no-sandbox', '--no-proxy-server', '--host-resolver-rules=MAP *.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1']
}

const settings = ({ issuer, certificate }) => ({
  'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
  'inter.broker.listener.name': 'PLAINTEXT',
  'sasl.enabled.mechanisms': 'OAUTHBEARER',
  'listener.name.plaintext.oauthbearer.sasl.jaas.config':
    `org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ssl.truststore.type=PEM ssl.truststore.location="${certificate}";`,
  'sasl.oauthbearer.jwks.endpoint.url': `${issuer}/jwks`,
  'sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms': 1,
  'sasl.oauthbearer.expected.issuer': issuer,
  'sasl.oauthbearer.expected.audience': AUDIENCE,
  'ottla.oauthbearer.groups.claim.name': 'groups',
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:admin',
  'ottla.provision.topics': 'orders:1,wages:1',
  'ottla.console.oidc.client.id': CLIENT.client_id,
  'ottla.console.oidc.client.secret': CLIENT.client_secret,
  'ottla.http.host.names': proxied.host
})

const folder = await mkdtemp(join(tmpdir(), 'ottla-sso-'))
const troubles = []
let provider, events, broker, browser, proxied, page

// Removes the prefix /kafka, and replaces Host.
const proxy = createServer((asked, answer) => {
  const target = new URL(broker.console + asked.url.replace(/^\/kafka/, ''))
  asked.pipe(request(target, { method: asked.method, headers: { ...asked.headers, host: target.host } },
    got => got.pipe(answer.writeHead(got.statusCode, got.headers))).on('error', () => answer.destroy()))
})

const click = name => page.getByRole('button', { name, exact: true }).click()
const sees = text => page.getByText(text).first().waitFor()
const title = text => page.locator('main h1', { hasText: text }).waitFor()
const statusWith = async ({ name, value }) => (await fetch(`${broker.console}/api/me`, { headers: { Cookie: `${name}=${value}` } })).status
const sessions = async () => (await page.context().cookies()).filter(({ name }) => name.startsWith('ottla-session-'))

// Opens a new browser profile.
async function open (address) {
  await page?.context().close()
  page = await (await browser.newContext({ ignoreHTTPSErrors: true })).newPage()
  page.setDefaultTimeout(PATIENCE_MS)
  page.on('pageerror', error => troubles.push(error.message))
  await page.goto(address)
}

async function logInAtProvider (account) {
  await click('Use single sign-on')
  await page.getByLabel('Account').fill(account)
  await click('Continue')
}

// Returns the address of the callback.
async function signOn (account) {
  const callback = page.waitForRequest(asked => new URL(asked.url()).searchParams.has('code'))
  await logInAtProvider(account)
  await page.locator('#user', { hasText: account }).waitFor()
  return (await callback).url()
}

async function logOut () {
  await click('Log out')
  await click('Leave the provider')
  await title('Log in')
}

async function logsInAndOut (address) {
  await open(`${address}#/topics/orders`)
  await signOn('olga')
  await title('orders')
  strictEqual(page.url(), `${address}#/topics/orders`)
  const [cookie] = await sessions()
  deepStrictEqual([cookie.httpOnly, cookie.sameSite, await statusWith(cookie)], [true, 'Strict', 200])
  await logOut()
  deepStrictEqual([page.url(), await sessions(), await statusWith(cookie)], [address, [], 401])
  // The provider has forgotten the user too, and so asks for the account again.
  await signOn('sam')
  return cookie
}

async function allow (principal, resource) {
  const headers = { Authorization: `Bearer ${provider.tokenOf('admin')}`, 'X-Ottla-Console': '1' }
  const post = async (query, body) => (await fetch(`${broker.console}/api/acls${query}`, { method: 'POST', headers, body: JSON.stringify(body) })).json()
  const answer = await post('?apply', await post('', { add: [{ principal, operation: 'ALL', kind: 'TOPIC', resource }] }))
  strictEqual(answer.applied, true, JSON.stringify(answer))
}

async function untilProviderIsKnown () {
  const begin = () => fetch(`${broker.console}/sso-begin`, { method: 'POST', headers: { 'X-Ottla-Console': '1' }, body: JSON.stringify({ page: proxied }) })
  for (const endMs = Date.now() + PATIENCE_MS; !(await begin()).ok; await sleep(100)) ok(Date.now() < endMs, 'the console finds the provider')
}

const CASES = {
  async 'the broker starts while the provider is down, and the form says so' () {
    await open(broker.console)
    await click('Use single sign-on')
    await sees('responds with status 503')
    await fits(page, 'sso')
    strictEqual(await page.getByLabel('Password').count(), 0)
    match(broker.output, /Single sign-on at the console does not work yet/)
    events = provider.open([`${broker.console}/`, proxied.href])
    await untilProviderIsKnown()
    await allow('Group:team-of-olga', 'orders')
  },

  'a user logs in at a deep link, and out at the provider too': () => logsInAndOut(`${broker.console}/`),

  async 'so does a user behind a proxy with a prefix' () {
    strictEqual((await logsInAndOut(proxied.href)).path, '/kafka')
  },

  async 'an open page has the rights of its groups, outlives its tokens, and ends when the provider locks its user out' () {
    await open(`${broker.console}/#/topics`)
    await signOn('olga')
    for (let renewal = 0; renewal < 2; renewal++) await once(events, 'refresh_token.consumed', { signal: AbortSignal.timeout(PATIENCE_MS) })
    await page.getByRole('link', { name: 'orders' }).waitFor()
    doesNotMatch(await page.locator('body').innerText(), /wages/)
    provider.lockedOut.add('olga')
    await sees('Your session has ended')
  },

  async 'a callback works neither again nor in another browser' () {
    await open(broker.console)
    const callback = await signOn('sam')
    await logOut()
    await page.goto(callback)
    await sees('was used before')
    deepStrictEqual([page.url(), await sessions()], [`${broker.console}/`, []])
    await open(callback)
    await sees('has not begun this login')
    deepStrictEqual(await sessions(), [])
  },

  async 'a refusal by the provider is shown as text' () {
    await open(broker.console)
    await logInAtProvider('')
    await sees('access_denied <b>cancelled</b>')
    await signOn('sam')
  },

  async 'the log has neither the client secret nor a token' () {
    ok(!broker.output.includes(CLIENT.client_secret))
    doesNotMatch(broker.output, /eyJ/)
  }
}

try {
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  proxied = new URL(`http://${PROXY}:${proxy.address().port}/kafka/`)
  provider = await startProvider(folder)
  broker = await startBroker(Object.entries(settings(provider)).flatMap(setting => ['--set', setting.join('=')]))
  browser = await chromium.launch(LAUNCH)
  for (const [name, run] of Object.entries(CASES)) {
    await run().catch(async error => {
      console.log(`FAIL\t${name}\n${broker.output}\n${await page?.locator('body').innerText().catch(() => '')}`)
      throw error
    })
    deepStrictEqual(troubles, [], name)
    console.log(`PASS\t${name}`)
  }
} finally {
  await browser?.close()
  proxy.close().closeAllConnections()
  provider?.stop()
  await broker?.stop()
  await rm(folder, { recursive: true, force: true })
}
