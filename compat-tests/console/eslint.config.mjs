// ESLint's recommended rules. .ci/lint runs them from the root of the repository.
import { readdirSync, readFileSync } from 'node:fs'
import js from '@eslint/js'
import globals from 'globals'

const PAGES = 'broker/features/console/src/main/resources/io/ottla/broker/console'
const scripts = readdirSync(PAGES).filter(name => name.endsWith('.js')).map(name => `${PAGES}/${name}`)

/** The console's scripts share one scope, so each sees the top-level names of the others. */
const namesBeside = script => Object.fromEntries(scripts.filter(other => other !== script)
  .flatMap(other => [...readFileSync(other, 'utf8').matchAll(/^(const|let|class|(?:async )?function(?: \*)?) ([\w$]+)/gm)])
  .map(([, kind, name]) => [name, kind === 'let' ? 'writable' : 'readonly']))

export default [
  js.configs.recommended,
  // Tests run in Node, and pass functions to the browser.
  { files: ['**/*.mjs'], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
  ...scripts.map(script => ({
    files: [script],
    languageOptions: { sourceType: 'script', globals: { ...globals.browser, ...namesBeside(script) } },
    rules: { 'no-unused-vars': ['error', { vars: 'local' }] }
  }))
]
