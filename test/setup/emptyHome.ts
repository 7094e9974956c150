/** Gives each test file an empty home folder, because the program stores its workspace and preferences there. */
import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { env, pid } from 'node:process'
import { inject } from 'vitest'

// The files of one worker reuse the path, because `env-paths` reads it only when it is first imported.
const home = join(inject('homes'), String(pid))
rmSync(home, { recursive: true, force: true, maxRetries: 3 })
mkdirSync(home)
env['HOME'] = home
