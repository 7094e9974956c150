/** Compiles the two halves of an application exercise separately, so that the answer can't name anything in the checks. */
import type { Plugin } from 'esbuild'
import { getAnswerGlobals } from '../../core/app/process/answerScope.ts'
import { data, sentence } from '../../core/base/text/localizableText.ts'
import type { AnswerFolder } from '../compiler/answerFolder.ts'
import type { CompileResult } from '../compiler/diagnostic.ts'
import { onlyOwnFiles } from '../compiler/onlyOwnFiles.ts'
import { compileApp, compileOneText, refuseImport } from './compileApp.ts'
import { ANSWER_IMPORT, PROVIDE_EXPORTS, STAGES_FILE } from './exerciseNames.ts'

const NO_PACKAGES: Plugin = {
  name: 'no-packages',
  setup(bundle) {
    bundle.onResolve({ filter: /^[^.]/ }, ({ path, kind }) =>
      kind === 'entry-point'
        ? null
        : refuseImport(
            sentence`an answer can't import ${data(`"${path}"`)}`,
            sentence`use the clients that its functions get as arguments, and import their types from 'splitbrain/app'`,
          ),
    )
  },
}

export function compileAppAnswer(folder: AnswerFolder): Promise<CompileResult> {
  return compileApp(folder, [NO_PACKAGES, onlyOwnFiles(folder)], {
    globals: [...Object.keys(getAnswerGlobals()), PROVIDE_EXPORTS],
    changes: { globalName: 'answer', footer: { js: `${PROVIDE_EXPORTS}(answer)` } },
  })
}

export function compileStages(text: string): Promise<CompileResult> {
  return compileOneText(text, STAGES_FILE, (path) =>
    path === ANSWER_IMPORT
      ? { path, external: true }
      : refuseImport(
          sentence`the stages can't import ${data(`"${path}"`)}`,
          sentence`import the answer from ${data(`'${ANSWER_IMPORT}'`)}, and keep everything else in this file`,
        ),
  )
}
