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
