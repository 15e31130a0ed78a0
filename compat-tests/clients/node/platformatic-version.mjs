// Loads a version of @platformatic/kafka. By default, this is one of the major version 1. The variable
// PLATFORMATIC_PACKAGE names another one of package.json.

import { createRequire } from 'node:module'

export const packageName = process.env.PLATFORMATIC_PACKAGE ?? '@platformatic/kafka'
export const { version } = createRequire(import.meta.url)(`./node_modules/${packageName}/package.json`)
export const client = await import(packageName)
