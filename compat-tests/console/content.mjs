// The cases of pages.mjs in which messages and names have content that a page may change or choke on.

import { deepStrictEqual, ok, strictEqual } from 'node:assert'

const MB = 1_000_000
const button = (page, name) => page.getByRole('button', { name, exact: typeof name === 'string' })

// Messages that are UTF-8, but that a form's field would change.
const DELICATE = [
  { key: 'a\nb', value: '\0\0\0\0\r\x10order-17\r', headers: { 'ce:id': ' 1\r\n2:3 ', 'line\nbreak': '', '': '‹null›', '%41+': '%41+' } },
  { key: '', value: '\ufeff{"id": 12345678901234567890}\r\n‹0d›‹‹2039›\u0085\u2028\u00a0😀' },
  { key: null, value: '' },
  { key: ' ', value: null }
]

// Values within the limit of a topic whose layout is far larger than they are, or slow.
const HEAVY = {
  nested: '['.repeat(200_000) + ']'.repeat(200_000),
  indented: `${'['.repeat(30)}${'1,'.repeat(MB / 2 - 31)}1${']'.repeat(30)}`,
  escapes: `"${'\\n'.repeat(MB / 2 - 1)}"`,
  lines: '\n'.repeat(MB),
  zeros: '\0'.repeat(MB),
  accents: `a${'\u0301'.repeat(MB / 2 - 1)}`,
  directions: 'aא'.repeat(MB / 3),
  binary: Buffer.alloc(MB, 0xff)
}

const NAMES = ['.', '..', ' ', '%2e', 'a/b', 'a?b#c&d+e', '-', 'line\nbreak']

async function stored (page, topic, offset) {
  const answer = await page.request.get(new URL(`api/topics/${topic}/messages?partition=0&offset=${offset}&limit=1`, page.url()).href)
  const [{ key, value, headers }] = (await answer.json()).messages
  return { key, value, headers }
}

async function editDelicate (page, { producer }, topic) {
  await producer.send({ topic, messages: DELICATE })
  let next = DELICATE.length
  const edit = async (offset, change = async () => {}) => {
    const message = page.locator('.message', { has: page.getByText(`0:${offset}`, { exact: true }) })
    await message.waitFor()
    await message.evaluate(details => { details.open = true })
    await button(message, 'Edit and send').click()
    await change()
    await button(page, 'Send').click()
    await page.getByText(`at offset ${next}`).waitFor()
    return stored(page, topic, next++)
  }
  for (const offset of DELICATE.keys()) deepStrictEqual(await edit(offset), await stored(page, topic, offset))
  const first = await stored(page, topic, 0)
  deepStrictEqual(await edit(0, () => page.keyboard.type('!')), { ...first, value: { ...first.value, bytes: first.value.bytes + 1, text: `${first.value.text}!` } })
}

async function showHeavy (page, { producer }, topic) {
  for (const [offset, [key, value]] of Object.entries(HEAVY).entries()) {
    await producer.send({ topic, messages: [{ key, value }] })
    await page.evaluate(hash => { location.hash = hash }, `#/topics/${topic}/0:${offset}`)
    await page.locator('.key', { hasText: key }).waitFor()
    await button(page, /^Show all/).click()
    await page.waitForFunction(length => document.querySelector('.message > pre').textContent.length >= length, value.length)
    ok(await page.evaluate(length => document.querySelector('.message > pre').textContent.length <= 4 * length, value.length), key)
    await page.evaluate(() => new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve))))
    strictEqual(await page.locator('#trouble').textContent(), '')
  }
}

async function viewBinary (page, { producer }, topic, fits) {
  const hex = text => Buffer.from(text.replaceAll(' ', ''), 'hex')
  const markup = Buffer.from('<b>bold</b>\u202e')
  const value = Buffer.concat([hex('00 00000007 00  08 9601  1a 10 12 0e'), markup])
  await producer.send({ topic, messages: [{ key: hex('7fffffffffffffff'), value, headers: { attempt: hex('0003'), source: 'web' } }] })
  await page.locator('.message summary').click()
  const view = async (subject, label, selector, text) => {
    await page.getByLabel(`${subject} as`).selectOption({ label })
    await page.locator(selector, { hasText: text }).waitFor()
    strictEqual(await page.locator('main b').count(), 0)
  }
  await view('Keys', 'numbers', '.key', 'long 9223372036854775807')
  await view('Headers', 'numbers', 'td pre', 'short 3')
  await page.locator('td pre', { hasText: 'no number: web' }).waitFor()
  await view('Values', 'text', '.message > pre', '\ufffd‹01›‹1a›‹10›‹12›‹0e›<b>bold</b>‹202e›')
  await view('Values', 'hexadecimal', '.message > pre', '3c 62 3e .............<b>')
  await fits(page, 'hexadecimal')
  await view('Values', 'Protobuf', '.value', 'schema 7, message 0 1: 150 3 { 2: "<b>bold</b>‹202e›" }')
  await fits(page, 'protobuf')
  // The page of one message has the views of its topic. A large value is cut off at first.
  await producer.send({ topic, messages: [{ value: Buffer.concat([hex('0a c0843d'), Buffer.alloc(MB, 'x')]) }] })
  await page.evaluate(hash => { location.hash = hash }, `#/topics/${topic}/0:1`)
  await page.locator('pre', { hasText: /^1: "x+"…/ }).waitFor()
  await button(page, /^Show all/).click()
  await page.waitForFunction(length => document.querySelector('.message > pre').textContent.length === length, MB + '1: ""'.length)
  await page.getByLabel('Values as').selectOption('hex')
  await page.waitForFunction(() => /\nf4240 +78 78 78 78 +xxxx$/.test(document.querySelector('.message > pre').lastChild.textContent))
}

async function openAndDelete (page, { admin }, topic) {
  await Promise.all(NAMES.map(groupId => admin.setOffsets({ groupId, topic, partitions: [{ partition: 0, offset: '0' }] })))
  const open = async name => {
    await page.getByRole('link', { name: 'Groups', exact: true }).click()
    await page.locator(`tbody a[href="#/groups/${encodeURIComponent(name)}"]`).click()
    await page.getByRole('link', { name: topic, exact: true }).waitFor()
    strictEqual(await page.locator('h1').textContent(), `${name.trim() === '' ? `"${name}"` : name} classic group`)
  }
  for (const name of NAMES) await open(name)
  await open('..')
  for (const name of ['Delete group', 'Preview', 'Delete the group']) await button(page, name).click()
  await page.getByText('Deleted the group ..').waitFor()
  const left = (await admin.listGroups()).groups.map(group => group.groupId)
  deepStrictEqual(NAMES.filter(name => !left.includes(name)), ['..'])
}

// Shows the answer of a broker whose clients have met errors with long names.
async function showErrors (page, fits) {
  const errors = [['FindCoordinator', 'COORDINATOR_NOT_AVAILABLE'], ['DescribeShareGroupOffsets', 'GROUP_AUTHORIZATION_FAILED']]
    .map(([api, error]) => ({ api, error, total: 1234, recent: 0 }))
  const steps = [{ api: 'JoinGroup', error: 'MEMBER_ID_REQUIRED', total: 5, recent: 5 }]
  const now = await (await page.request.get(new URL('api/now', page.url()).href)).json()
  await page.route('**/live/now', route => route.fulfill({ body: `${JSON.stringify({ ...now, errors, steps })}\n` }))
  await page.reload()
  await page.getByText('GROUP_AUTHORIZATION_FAILED').waitFor()
  await page.getByText('Usual steps').click()
  await page.getByText('MEMBER_ID_REQUIRED').waitFor()
  await fits(page, 'errors')
}

export const contentCases = (load, onPage, fits) => ({
  'an edit keeps each byte that the user leaves alone': onPage('#/topics/quiet-6', page => editDelicate(page, load, 'quiet-6')),
  'values that are heavy to lay out are shown in full': onPage('#/topics/quiet-7', page => showHeavy(page, load, 'quiet-7')),
  'binary messages are shown as text, in hexadecimal, as numbers and as Protobuf': onPage('#/topics/quiet-9', page => viewBinary(page, load, 'quiet-9', fits)),
  'a group of any name has a page, and can be deleted': onPage('#/groups', page => openAndDelete(page, load, 'quiet-8')),
  'the names of errors stay whole': onPage('#/', page => showErrors(page, fits))
})
