/** courseTsconfig: the options with which an editor checks the protocols and exercises of a course of one's own. */
import { createRequire } from 'node:module'
import { dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import { kitFile } from '../../../src/exercise/check/warmVitest.ts'
import { answerCompilerOptions } from '../../../src/workspace/workspace.ts'

/** The paths lead to this installation, so the file is for this machine. */
export function courseTsconfig(): string {
  const compilerOptions = {
    ...answerCompilerOptions(),
    paths: {
      splitbrain: [fileURLToPath(kitFile('index.d.ts'))],
      'splitbrain/checks': [fileURLToPath(kitFile('checks.d.ts'))],
      ...vitestPath(),
    },
  }
  return `${JSON.stringify({ compilerOptions, include: ['protocols', 'exercises'] }, null, 2)}\n`
}

/** Empty if Vitest was left out when splitbrain was installed. */
function vitestPath(): { readonly vitest?: readonly string[] } {
  try {
    return { vitest: [dirname(createRequire(kitFile('index.js')).resolve('vitest/package.json'))] }
  } catch {
    return {}
  }
}
