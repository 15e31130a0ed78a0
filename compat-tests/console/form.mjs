// Fills in the login form, as a user does.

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
