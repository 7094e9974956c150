/** The source of `kernel.js`, which starts a kernel's thread from one script with cached code, like the program. */
import { fileURLToPath } from 'node:url'
import runScript from './runScript.cjs'

const script = fileURLToPath(new URL('./kernel.cjs', import.meta.url))
const { NODE_COMPILE_CACHE, NODE_DISABLE_COMPILE_CACHE } = process.env
await runScript(script, NODE_DISABLE_COMPILE_CACHE ? null : NODE_COMPILE_CACHE || null)
