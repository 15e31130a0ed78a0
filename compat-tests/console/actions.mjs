// The cases of pages.mjs in which a user changes the cluster, or looks for the cause of a problem.

import { match, ok, strictEqual } from 'node:assert'

const button = (page, name) => page.getByRole('button', { name, exact: true })
const focused = (page, selector) => page.locator(`${selector}:focus`).waitFor()

async function createByKeyboard (page, { admin }, fits) {
  await button(page, 'New topic').press('Enter')
  await focused(page, '[name=topic]')
  for (const text of ['returns', '4', '', 'retention.ms = 604800000\ncleanup.policy=compact,delete']) {
    await page.keyboard.insertText(text)
    await page.keyboard.press('Tab')
  }
  await fits(page, 'create')
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key)
  await focused(page, '.plan')
  await page.keyboard.press('Enter')
  match(await page.locator('.plan').innerText(), /returns\s+Partitions\s+4\s+Replicas\s+1.*\(7 d\)/s)
  ok(!(await admin.listTopics()).includes('returns'))
  for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key)
  await focused(page, 'button:text("New topic")')
  await page.locator('#outcome a').press('Enter')
  await page.getByText('compact,delete').waitFor()
}

async function changeSetting (page, fits) {
  const value = page.getByRole('dialog').getByLabel('Value')
  await button(page, 'Change a setting').click()
  await page.getByLabel('Setting', { exact: true }).fill('retention.ms')
  strictEqual(await value.inputValue(), '604800000')
  await value.fill('soon')
  await value.press('Enter')
  await page.getByRole('alert').getByText('soon').waitFor()
  await value.fill('7200000')
  await value.press('Enter')
  await page.getByText('deletes no record now').waitFor()
  match(page.troubles.shift(), /422/)
  await fits(page, 'setting')
  await button(page, 'Change the setting').click()
  await page.getByRole('cell', { name: '7200000' }).waitFor()
}

async function countLoss (page, { admin, producer }, fits) {
  const [groupId, topic, hourMs] = ['slow/<b>', 'quiet-11', 3600000]
  const loss = page.locator('.plan .loss')
  const preview = async (name, value) => {
    await page.getByLabel('Setting', { exact: true }).fill(name)
    await page.getByRole('dialog').getByLabel('Value').fill(value)
    await button(page, 'Preview').click()
  }
  await producer.send({ topic, messages: [50, 40, 30, 0].map(hours => ({ value: 'old', timestamp: `${Date.now() - hours * hourMs}` })) })
  await admin.setOffsets({ groupId, topic, partitions: [{ partition: 0, offset: '1' }] })

  for (const name of ['Empty topic', 'Preview']) await button(page, name).click()
  match(await loss.innerText(), /at most 4 of 4 records.*slow\/<b> \(3 records\)/)
  for (const name of ['Back', 'Cancel', 'Change a setting']) await button(page, name).click()
  await preview('retention.ms', '1d')
  await button(page, 'Change the setting anyway').waitFor()
  match(await loss.innerText(), /at most 3 of 4 records, written up to about \d{4}-.*not read them: slow\/<b> \(2 records\).*The bin keeps these records/)
  await fits(page, 'loss')
  await button(page, 'Back').click()
  await preview('retention.ms', '3d')
  await button(page, 'Change the setting').waitFor()
  match(await loss.innerText(), /deletes no record now\.$/)

  await button(page, 'Back').click()
  await preview('ottla.deletion.protection.enabled', 'true')
  for (const name of ['Change the setting', 'Change a setting']) await button(page, name).click()
  await preview('retention.ms', '1d')
  await page.getByRole('alert').getByText('is protected from deletion').waitFor()
  match(page.troubles.shift(), /422/)
  await admin.deleteGroups([groupId])
}

async function deleteTopic (page, { admin, producer }, fits) {
  const topic = 'quiet-10'
  await producer.send({ topic, messages: [{ value: 'first' }, { value: 'second' }] })
  await page.locator('.message summary', { hasText: 'second' }).waitFor()
  for (const name of ['Delete topic', 'Preview']) await button(page, name).click()
  await page.locator('.plan .figures div', { hasText: /Messages\s*up to 2/ }).waitFor()
  await fits(page, 'deletion')
  ok((await admin.listTopics()).includes(topic))
  await button(page, 'Delete the topic').click()
  await page.getByText(`Deleted the topic ${topic}`).waitFor()
  await page.locator('main h1', { hasText: 'Topics' }).waitFor()
  ok(!(await admin.listTopics()).includes(topic))
  // The topic's page refreshes until the deletion is confirmed, and so may have asked for a topic that was gone.
  page.troubles = page.troubles.filter(trouble => !trouble.includes('404'))
}

async function resetLaggard (page, { admin, producer }, fits) {
  const [groupId, topic] = ['late/<b>', 'quiet-5']
  await producer.send({ topic, messages: [{ value: 'first' }] })
  await admin.setOffsets({ groupId, topic, partitions: [{ partition: 0, offset: '0' }] })
  await page.getByRole('link', { name: /^Group billing is .* behind/ }).waitFor()
  await fits(page, 'lag')
  await page.getByRole('link', { name: /^Group billing/ }).click()
  await page.locator('h1', { hasText: 'classic group' }).waitFor()
  await page.getByRole('link', { name: 'Groups', exact: true }).click()
  await page.getByRole('link', { name: groupId }).click()
  await button(page, 'Reset offsets').click()
  await page.getByLabel('Go to').selectOption('time')
  await page.locator('dialog [name=time]').fill('2200-01-31T12:00')
  await button(page, 'Preview').click()
  await page.locator('.plan .warning', { hasText: 'is in the future' }).waitFor()
  await button(page, 'Reset the offsets anyway').waitFor()
  await button(page, 'Back').click()
  await page.getByLabel('Go to').selectOption('latest')
  await button(page, 'Preview').click()
  await page.locator('.figures div', { hasText: /Skipped\s*1/ }).waitFor()
  await producer.send({ topic, messages: [{ value: 'after the preview' }] })
  await fits(page, 'reset')
  await button(page, 'Reset the offsets').click()
  await page.getByText(`Reset ${groupId} in 1 partition`).waitFor()
  strictEqual((await admin.fetchOffsets({ groupId, topics: [topic] }))[0].partitions[0].offset, '1')
}

async function findHotKey (page, fits) {
  const row = page.locator('[data-key="row orders 2"]')
  await page.getByText('orders 0, 1, 2, 3, 4, 5').waitFor()
  await row.locator('[data-column="Read by"]', { hasText: 'load' }).waitFor()
  // Among a few records, no partition counts as hot.
  await row.locator('[data-column="Committed"]', { hasText: /[3-9]\d\d|,/ }).waitFor()
  await row.getByRole('link').click()
  await button(page, 'Find hot keys').click()
  await page.getByText('Partition 2 is hot').waitFor()
  match(await page.locator('.heat').innerText(), /key "<b>big customer<\/b>"\s+\d+ %.*compound key/s)
  await fits(page, 'hot')
}

export const actionCases = (load, onPage, fits) => ({
  'a topic is created by the keyboard alone, and a setting of it is changed': onPage('#/topics', async page => {
    await createByKeyboard(page, load, fits)
    await changeSetting(page, fits)
  }),
  'a preview counts the records that go, and a protected topic refuses to lose them': onPage('#/topics/quiet-11', page => countLoss(page, load, fits)),
  'a topic is deleted after a preview of what is lost': onPage('#/topics/quiet-10', page => deleteTopic(page, load, fits)),
  'the start page leads to a group that lags, and a reset applies its preview': onPage('#/', page => resetLaggard(page, load, fits)),
  'a hot key is named, and so is the member that reads its partition': onPage('#/groups/shipping', page => findHotKey(page, fits))
})
