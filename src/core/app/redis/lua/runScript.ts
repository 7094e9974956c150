/** Runs the script of an `EVAL`. A script is atomic, but an error doesn't undo its earlier writes. */

import { memoize } from '../../memoize.ts'
import type { RawReply } from '../commandTable.ts'
import { compileBlock } from './compileBlock.ts'
import { type Frame, GLOBALS, type ScriptHost } from './frame.ts'
import { parseScript } from './parseScript.ts'
import { convertToLua, convertToReply } from './replies.ts'

const compileScript = memoize((source) => compileBlock(parseScript(source), GLOBALS))

/** Returns the script's reply, or throws a `ServerError`. `keys` and `args` become KEYS and ARGV. */
export function runScript(source: string, keys: string[], args: string[], host: ScriptHost): RawReply {
  const frame: Frame = { host, slots: [convertToLua(keys), convertToLua(args)], steps: 0 }
  const exit = compileScript(source)(frame)
  return convertToReply(typeof exit === 'object' ? exit.returned : null, frame)
}
