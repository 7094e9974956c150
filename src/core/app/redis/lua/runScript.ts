/** Runs the script of an `EVAL`. A script is atomic, but an error doesn't undo its earlier writes. */
import type { RawReply } from '../commandTable.ts'
import { compileBlock, type Execute } from './compileBlock.ts'
import { type Frame, GLOBALS, type ScriptHost } from './frame.ts'
import { parseScript } from './parseScript.ts'
import { convertToLua, convertToReply } from './replies.ts'

const MAX_CACHED_SCRIPTS = 100
const cache = new Map<string, Execute>()

export function runScript(source: string, keys: string[], args: string[], host: ScriptHost): RawReply {
  const frame: Frame = { host, slots: [convertToLua(keys), convertToLua(args)], steps: 0 }
  const exit = (cache.get(source) ?? compileScript(source))(frame)
  return convertToReply(typeof exit === 'object' ? exit.returned : null, frame)
}

function compileScript(source: string): Execute {
  const execute = compileBlock(parseScript(source), GLOBALS)
  if (cache.size >= MAX_CACHED_SCRIPTS) cache.clear()
  cache.set(source, execute)
  return execute
}
