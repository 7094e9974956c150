#!/usr/bin/env node
/**
 * The entry point, which checks that Node is new enough to load the rest of the program. This file uses only
 * syntax that Node 4 can parse. A test verifies that the supported versions match `engines` in package.json.
 */
'use strict'

const version = process.versions.node

if (Number(version.split('.')[0]) >= 26) {
  require('./start.cjs')
} else {
  console.error(`splitbrain needs Node.js 26 or later; this is ${version}.`)
  process.exitCode = 2
}
