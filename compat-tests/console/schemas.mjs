// The case of pages.mjs with the schema registry.

import { deepStrictEqual, match, strictEqual } from 'node:assert'

const MARKUP = '<img src=x onerror="window.harmed = true">'
const ODD_SUBJECT = `a/1?${MARKUP}`

const parcel = (...fields) => JSON.stringify({ type: 'record', name: 'Parcel', fields: [{ name: 'weight', type: 'int' }, ...fields] })

async function post (url, headers, body) {
  const answer = await fetch(url, { method: 'POST', headers, body })
  strictEqual(answer.status, 200, url)
  return answer.json()
}

export function schemaCases (broker, onPage, fits) {
  const register = (subject, schema, schemaType) =>
    post(`${broker.registry}/subjects/${encodeURIComponent(subject)}/versions`, { 'Content-Type': 'application/json' }, JSON.stringify({ schema, schemaType }))
  const send = (bytes, query = '', topic = 'quiet-31') => post(`${broker.console}/api/topics/${topic}/messages${query}`, { 'X-Ottla-Console': '1' }, Buffer.from(bytes))

  async function readMessages (page) {
    await page.getByRole('searchbox').fill('"weight":21')
    await page.keyboard.press('Enter')
    await page.waitForFunction(() => document.querySelectorAll('.message').length === 1)
    await page.locator('.message summary').click()
    deepStrictEqual(JSON.parse(await page.locator('.message pre').textContent()), { weight: 21, note: MARKUP })
    await fits(page, 'decoded')
  }

  async function type (page, value) {
    await page.getByLabel('Value', { exact: true }).fill(value)
    const [answer] = await Promise.all([page.waitForResponse(one => one.request().method() === 'POST'), page.getByRole('button', { name: 'Send', exact: true }).click()])
    strictEqual(answer.status(), 409)
    await page.getByText('Nothing was sent: quiet-32 has the subject quiet-32-value').waitFor()
  }

  return {
    'text without a schema enters a topic with one only after a warning, and is marked': onPage('#/topics/quiet-32', async page => {
      const { id } = await register('quiet-32-value', parcel())
      await send([0, 0, 0, 0, id, 42], '', 'quiet-32')
      await page.getByText('Send a message').click()
      await page.getByLabel('The value is').selectOption('text without a schema')
      await type(page, '{"weight":1}')
      await type(page, '{"weight":2}')
      await fits(page, 'refused')
      await page.getByRole('button', { name: 'Send as plain bytes' }).click()
      await page.getByText('Stored in partition 0 at offset 1').waitFor()
      await page.locator('.message summary', { hasText: 'value without schema{"weight":2}' }).waitFor()
      strictEqual(await page.locator('.message', { hasText: '{"weight":21}' }).locator('.mark').textContent(), 'value decoded')
      await fits(page, 'plain')
      page.troubles = page.troubles.filter(trouble => !trouble.includes('409'))
    }),

    'JSON is sent as a chosen Protobuf message, and keeps it when it is edited': onPage('#/topics/quiet-34', async page => {
      await register('quiet-34-value', 'syntax = "proto3"; message Deposit { int32 cents = 1; } message Note { string text = 1; }', 'PROTOBUF')
      const [value, send] = [page.getByLabel('Value', { exact: true }), page.getByRole('button', { name: 'Send', exact: true })]
      await page.getByText('Send a message').click()
      await page.getByLabel('The value is').selectOption('JSON for quiet-34-value, Note')
      await value.fill('{ "text": "first" }')
      await send.click()
      await page.locator('.message summary', { hasText: 'value decoded{"text":"first"}' }).click()
      await page.getByRole('button', { name: 'Edit and send' }).click()
      strictEqual(await value.inputValue(), '{"text":"first"}')
      await value.fill('{"text":"second"}')
      await send.click()
      await page.locator('.message summary', { hasText: 'value decoded{"text":"second"}' }).waitFor()
    }),

    'a Protobuf record that fits two messages has a warning': onPage('#/topics/quiet-33', async page => {
      const file = 'syntax = "proto3"; message A { map<string, string> m = 1; message Deposit { int32 cents = 1; } message Withdrawal { int32 cents = 1; } }'
      const { id } = await register('quiet-33-value', file, 'PROTOBUF')
      await send([0, 0, 0, 0, id, 4, 0, 2, 8, 7], '', 'quiet-33')
      await page.locator('.message summary', { hasText: 'value in doubt' }).click()
      await page.getByText('It is shown as A.Withdrawal, but may be A.Deposit').waitFor()
      await fits(page, 'doubt')
    }),

    'a record is shown and found as JSON, and leads to its schema and the differences': onPage('#/topics/quiet-31', async page => {
      await register('quiet-31-value', parcel())
      const { id } = await register('quiet-31-value', parcel({ name: 'note', type: 'string', default: MARKUP }))
      await register(ODD_SUBJECT, parcel())
      await send([0, 0, 0, 0, id, 42, 2 * MARKUP.length, ...Buffer.from(MARKUP)])
      await send([0, 0, 0, 1, 0, 42], '?plain')
      await page.getByText('Not decoded: the registry has no schema with the id 256').waitFor({ state: 'attached' })
      await page.getByRole('link', { name: 'quiet-31-value', exact: true }).waitFor()
      await readMessages(page)

      await page.getByRole('link', { name: 'quiet-31-value, version 2' }).click()
      await page.getByText('Differences from version 1 to 2').waitFor()
      match((await page.locator('ins').allTextContents()).join(), /"name": "note".*<img/)
      strictEqual(await page.locator('del').count(), 0)
      await fits(page, 'subject')

      await page.getByRole('link', { name: 'Subjects' }).click()
      await page.getByRole('link', { name: ODD_SUBJECT }).waitFor()
      await fits(page, 'subjects')
      await page.getByRole('link', { name: ODD_SUBJECT }).click()
      await page.getByRole('heading', { name: ODD_SUBJECT }).waitFor()
      strictEqual(await page.evaluate(() => window.harmed), undefined)
    })
  }
}
