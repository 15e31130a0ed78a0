// The case of pages.mjs that lists dead letters by their error, and replays them.

import { strictEqual } from 'node:assert'
import { UGLY } from './load.mjs'

const LETTERS = 300

// A letter as Spring Kafka writes it. Each third has an error that could harm a careless page.
function letter (number) {
  const offset = Buffer.alloc(8)
  offset.writeBigInt64BE(BigInt(number))
  const headers = {
    trace: `t${number}`,
    'kafka_dlt-original-topic': 'invoices',
    'kafka_dlt-original-partition': Buffer.alloc(4),
    'kafka_dlt-original-offset': offset,
    'kafka_dlt-original-consumer-group': 'mailing',
    'kafka_dlt-exception-fqcn': number % 3 === 0 ? UGLY.markup : 'java.net.SocketTimeoutException',
    'kafka_dlt-exception-message': `invoice ${number}`
  }
  return { key: `invoice-${number}`, value: `{"invoice":${number}}`, headers }
}

export const letterCases = ({ admin, producer }, onPage, fits) => ({
  'dead letters are grouped by their error, and each is replayed once': async () => {
    await admin.createTopics({ waitForLeaders: true, topics: ['invoices', 'invoices-dlt', 'mailing-retry'].map(topic => ({ topic })) })
    await producer.send({ topic: 'invoices-dlt', messages: Array.from({ length: LETTERS }, (unused, number) => letter(number)) })
    await onPage('#/topics/invoices-dlt', async page => {
      const press = name => page.getByRole('button', { name, exact: true }).click()
      const rowOf = error => page.locator('section', { hasText: 'Waiting' }).getByRole('row').filter({ hasText: error })
      const counted = (error, column, count) => rowOf(error).locator(`[data-column=${column}]`, { hasText: new RegExp(`^${count}$`) }).waitFor()
      await press('Errors and replay')
      await counted(UGLY.markup, 'Waiting', 100)
      await counted('SocketTimeoutException', 'Waiting', 200)

      // With this rate, the replay takes several steps.
      await page.getByLabel('Letters a second').fill('80')
      await rowOf('SocketTimeoutException').getByRole('button', { name: 'Choose' }).click()
      await page.locator('[data-column=Target]', { hasText: /^invoices$/ }).waitFor()
      await fits(page, 'replay')
      await press('Replay 200 letters')
      await counted('SocketTimeoutException', 'Replayed', 200)
      await page.getByRole('heading', { name: 'Replayed 200 letters' }).waitFor()

      for (const label of ['Error contains', 'Letters a second']) await page.getByLabel(label).fill('')
      await press('Preview')
      await page.getByRole('button', { name: 'Replay 100 letters' }).waitFor()
      await page.getByLabel('Send to').fill('mailing-retry')
      strictEqual(await page.getByRole('button', { name: 'Replay 100 letters' }).count(), 0, 'a changed form keeps its preview')
      await press('Preview')
      await page.getByText('Skips 200 letters').waitFor()
      await press('Replay 100 letters')
      await counted(UGLY.markup, 'Waiting', 0)
      strictEqual(await page.evaluate(() => window.harmed), undefined)

      await page.getByRole('link', { name: 'mailing-retry' }).click()
      await page.locator('.message summary', { hasText: 'invoice-297' }).click()
      const headers = page.locator('.message[open] [data-column=Header]')
      await headers.first().waitFor()
      strictEqual(String(await headers.allTextContents()), 'trace,ottla.replays')
    })()
  }
})
