/** Prepares the process for the course, in a clone rebuilds what is older than its source, and opens the course. */
'use strict'

const { existsSync } = require('node:fs')
const module_ = require('node:module')
const { homedir } = require('node:os')
const { isAbsolute, join } = require('node:path')
const runScript = require('./runScript.cjs')

// A user without an entry in the list of users has no home, and Node throws. Docker gives such a user the root folder.
try {
  homedir()
} catch {
  process.env['HOME'] = '/'
}
// The terminal's colour library looks at FORCE_COLOR only.
if (process.env['NO_COLOR']) process.env['FORCE_COLOR'] = '0'
// In a folder of this user's own: what lies there is run.
const compiled = process.env['NODE_COMPILE_CACHE'] || join(cacheFolder(), 'splitbrain', 'compiled')
module_.enableCompileCache?.(compiled)

open().catch((error) => {
  // What cannot be built has said its place in its message; the stack would be the bundler's.
  console.error(error?.name === 'Error' && (error.errors || error.isTold) ? error.message : error)
  process.exitCode = error?.isTold ? 2 : 70
})

function cacheFolder() {
  // A relative path counts as none: https://specifications.freedesktop.org/basedir/latest/
  const own = process.env['XDG_CACHE_HOME']
  if (own && isAbsolute(own)) return own
  return join(homedir(), process.platform === 'darwin' ? 'Library/Caches' : '.cache')
}

async function open() {
  const root = join(__dirname, '..')
  // The published package is already built, and its src/ holds only guides.
  if (existsSync(join(root, 'src', 'index.ts'))) await (await import('./build/build.mjs')).freshen()
  await runScript(join(root, '.build', 'cli.cjs'), compiled)
}
