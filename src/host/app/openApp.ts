/** Takes a compiled application as far as the list of its checks. */
import type { App } from '../../core/app/model/appModel.ts'
import { LiveProcess } from '../../core/app/process/liveProcess.ts'
import { AppProblem, type Program } from '../../core/app/process/program.ts'
import { reportProblem } from '../../core/app/search/runCheck.ts'
import type { ParseSql } from '../../core/app/sql/parseTree.ts'
import type { AppVerdict } from '../../core/base/app/appResult.ts'
import { joined, prose } from '../../core/base/text/localizableText.ts'
import type { CompileResult } from '../compiler/diagnostic.ts'
import { loadApp } from './loadApp.ts'

export type OpenedApp =
  { readonly kind: 'opened'; readonly app: App } | (AppVerdict & { readonly kind: 'error' })

/** `loadParser` is called only if the application has a database. */
export async function openApp(
  compiled: CompileResult,
  file: string,
  loadParser: () => Promise<ParseSql>,
): Promise<OpenedApp> {
  if (compiled.kind === 'problem') {
    const { message, next, place } = compiled.problem
    return {
      kind: 'error',
      isUnsupported: false,
      text: joined([prose(message), prose(next)], '; '),
      place,
      race: null,
    }
  }
  return openProgram(loadApp(compiled.program, file), loadParser)
}

export async function openProgram(program: Program, loadParser: () => Promise<ParseSql>): Promise<OpenedApp> {
  try {
    const outline = new LiveProcess(program, '').outline()
    const parseSql = outline.servers.some(({ kind }) => kind === 'postgres')
      ? await loadParser()
      : () => ({ statements: [], read: () => '' })
    return { kind: 'opened', app: { ...outline, program, parseSql } }
  } catch (error) {
    if (error instanceof AppProblem) return reportProblem(program, error)
    throw error
  }
}
