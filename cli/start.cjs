/** Sets up the environment, rebuilds a clone whose source has changed, and runs the program. */
'use strict'

const { existsSync } = require('node:fs')
const module_ = require('node:module')
const { homedir } = require('node:os')
const { isAbsolute, join } = require('node:path')
const runScript = require('./runScript.cjs')

// `homedir` throws for a user with no entry in the password database. Docker sets such a user's home to `/`.
try {
  homedir()
} catch {
  process.env['HOME'] = '/'
}
// Ink's color library reads only FORCE_COLOR.
if (process.env['NO_COLOR']) process.env['FORCE_COLOR'] = '0'
// Cached code is executed, so it must be in a folder that only this user can write to.
const compiled = process.env['NODE_COMPILE_CACHE'] || join(cacheFolder(), 'splitbrain', 'compiled')
module_.enableCompileCache?.(compiled)

open().catch((error) => {
  // A build error already names its source location, and its stack would only show the bundler.
  console.error(error?.name === 'Error' && (error.errors || error.isUserError) ? error.message : error)
  process.exitCode = error?.isUserError ? 2 : 70
})

function cacheFolder() {
  // Relative paths are ignored, as required by https://specifications.freedesktop.org/basedir/latest/
  const own = process.env['XDG_CACHE_HOME']
  if (own && isAbsolute(own)) return own
  return join(homedir(), process.platform === 'darwin' ? 'Library/Caches' : '.cache')
}

async function open() {
  const root = join(__dirname, '..')
  // The published package is already built, and its src/ holds only guides.
  const isClone = existsSync(join(root, 'src', 'index.ts'))
  if (isClone && require('./build/isStale.cjs').isStale(root))
    await (await import('./build/build.mjs')).freshen()
  await runScript(
    join(root, '.build', 'cli.cjs'),
    process.env['NODE_DISABLE_COMPILE_CACHE'] ? null : compiled,
  )
}
