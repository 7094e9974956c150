#!/usr/bin/env node
/**
 * The entry point, which checks that Node is new enough to load the rest of the program. This file uses only
 * syntax that Node 4 can parse. A test verifies that the supported versions match `engines` in package.json.
 */
'use strict'

const version = process.versions.node
const major = Number(version.split('.')[0])
const minor = Number(version.split('.')[1])

if ((major === 22 && minor >= 12) || major === 24 || major >= 26) {
  require('./start.cjs')
} else {
  console.error(
    `splitbrain needs Node.js 22.12 or later in line 22, any 24, or 26 and later; this is ${version}.`,
  )
  process.exitCode = 2
}
