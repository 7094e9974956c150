/** Loads a compiled answer into its exercise's cluster, in the terminal. */
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'
import { compileFunction } from 'node:vm'
import * as kit from '../../checks.ts'
import type { Context } from '../../core/node/node.ts'
import type { Protocol } from '../../core/world/model.ts'
import { kitFile } from '../../host/files/kitFile.ts'
import { SourceViewer } from '../../lessons/code/codeViews.ts'
import { LockstepStore } from '../../systems/lockstep/index.ts'
import { ExerciseProblem } from '../format/exerciseFolders.ts'
import { PICTURE_FILE } from '../format/pictureFile.ts'
import { universalStub } from '../format/stubModule.ts'
import type { AnswerProgram } from './answerProgram.ts'
import { AnswerSource } from './answerSource.ts'
import { type LoadedAnswer, loadAnswer } from './loadAnswer.ts'

export type { LoadedAnswer }

/** See `loadAnswer`. Throws `AnswerMistake` or `ExerciseProblem` if there is no cluster to run. */
export function loadProgram(program: AnswerProgram, threw?: (message: string) => void): LoadedAnswer {
  const { built, folder, compiled } = program
  const print = (line: string, ctx: Context): void => ctx.log(line)
  const platform = {
    evaluate,
    pictureProblem: (why: string) =>
      new ExerciseProblem(folder, `${PICTURE_FILE} ${why}`, 'write: export const picture = { ... }'),
    viewCode: (protocols: readonly Protocol[]) => new SourceViewer(new AnswerSource(compiled, protocols)),
    store: built && (() => new LockstepStore(built, { purpose: 'live', print })),
  }
  return loadAnswer(program, platform, threw)
}

function evaluate(code: string, vitest: unknown): { readonly [name: string]: unknown } {
  const require = (name: string): unknown => {
    if (name === 'vitest') return vitest
    if (name === 'splitbrain/checks') return kit
    const load = createRequire(import.meta.url)
    if (name === 'splitbrain') return load(fileURLToPath(kitFile('index.js')))
    return name.startsWith('node:') ? load(name) : universalStub
  }
  const module = { exports: {} }
  compileFunction(code, ['require', 'module', 'exports'])(require, module, module.exports)
  return module.exports
}
