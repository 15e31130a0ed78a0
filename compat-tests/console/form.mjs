// Fills in the forms, as a user does.

export async function fillLogin (page, user, password) {
  await page.getByLabel('Name').fill(user)
  await page.getByLabel('Password').fill(password)
  await page.keyboard.press('Enter')
}

// Returns once the page shows the user.
export async function submitLogin (page, user, password) {
  await fillLogin(page, user, password)
  await page.locator('#user', { hasText: user }).waitFor()
}

export const button = (page, name) => page.getByRole('button', { name, exact: typeof name === 'string' })
export const sees = (page, text) => page.getByText(text).first().waitFor()

// Opens a dialog by a button or its name, fills in its fields by their names, and returns the text of the preview.
export async function preview (page, offer, fields) {
  await (typeof offer === 'string' ? button(page, offer) : offer).click()
  for (const [name, value] of Object.entries(fields)) {
    const field = page.locator(`dialog [name="${name}"]`)
    const kind = await field.evaluate(element => element.type)
    await (kind === 'checkbox' ? field.check() : kind === 'select-one' ? field.selectOption(value) : field.fill(value))
  }
  await button(page, 'Preview').click()
  await page.locator('.plan').waitFor()
  return page.locator('.plan').innerText()
}

// Types a value into the form that sends a message, which it opens if need be.
export async function typeMessage (page, value) {
  if (await page.locator('#send').getAttribute('open') === null) await page.getByText('Send a message').click()
  await page.getByLabel('Value', { exact: true }).fill(value)
}

// A browser without a screen takes all its tabs for visible.
export const setHidden = (tab, value) => tab.evaluate(value => {
  Object.defineProperty(document, 'hidden', { value, configurable: true })
  document.dispatchEvent(new Event('visibilitychange'))
}, value)
