/** The worker that runs TypeScript's language service on an answer. */

import libraries from 'type-libraries'
import ts from 'typescript-6'
import type { AnswerTexts } from '../../host/compiler/answerFolder.ts'
import type { Declarations } from '../../teaching/export/index.ts'
import { answerQuestions } from './askWorker.ts'
import type { Description, Mistake, Suggestion } from './assistant.ts'

export type TypesRequest =
  | { readonly kind: 'start'; readonly declarations: Declarations }
  | {
      readonly kind: 'complete' | 'diagnose' | 'describe'
      readonly texts: AnswerTexts
      readonly file: string
      readonly at: number
      readonly word?: string | undefined
    }

export type TypesReply = readonly Suggestion[] | readonly Mistake[] | Description | null

const ANSWER = '/answer/'
const ICONS: { readonly [kind: string]: string } = {
  const: 'constant',
  let: 'variable',
  var: 'variable',
  parameter: 'variable',
  alias: 'type',
}

let given: Declarations = { files: {}, options: {} }
let answer: AnswerTexts = {}

const read = (path: string): string | undefined =>
  path.startsWith(ANSWER) ? answer[path.slice(ANSWER.length)] : (given.files[path] ?? libraries[path])

const host: Omit<ts.LanguageServiceHost, 'getCompilationSettings'> = {
  getScriptFileNames: () => [
    '/globals.d.ts',
    ...Object.keys(answer)
      .filter((name) => name.endsWith('.ts'))
      .map((name) => ANSWER + name),
  ],
  getScriptVersion: (path) => (path.startsWith(ANSWER) ? (read(path) ?? '') : ''),
  getScriptSnapshot(path) {
    const text = read(path)
    return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text)
  },
  getCurrentDirectory: () => '/',
  getDefaultLibFileName: () => '/lib.es2023.d.ts',
  fileExists: (path) => read(path) !== undefined,
  readFile: read,
}

function serviceWith(overrides: Declarations['options']): ts.LanguageService {
  return ts.createLanguageService({
    ...host,
    getCompilationSettings: () =>
      ts.convertCompilerOptionsFromJson({ ...given.options, ...overrides }, '/').options,
  })
}

const service = serviceWith({})
const nullChecking = serviceWith({ strictNullChecks: true })

/** As in `findTypeErrors`, an error counts only if it occurs both with and without null checks. */
function typeErrors(path: string): readonly ts.Diagnostic[] {
  return service
    .getSemanticDiagnostics(path)
    .filter(({ start }) => nullChecking.getSemanticDiagnostics(path).some((one) => one.start === start))
}

answerQuestions((request: TypesRequest): TypesReply => {
  if (request.kind === 'start') {
    given = request.declarations
    return null
  }
  const { kind, at, word } = request
  const path = ANSWER + request.file
  answer = request.texts
  if (kind === 'complete')
    return (service.getCompletionsAtPosition(path, at, {})?.entries ?? []).map((entry) => ({
      label: entry.name,
      type: ICONS[entry.kind] ?? entry.kind,
      boost: -Number.parseInt(entry.sortText, 10) || 0,
    }))
  if (kind === 'diagnose')
    return [...service.getSyntacticDiagnostics(path), ...typeErrors(path)].map(
      ({ start = 0, length = 0, messageText }) => ({
        from: start,
        to: start + length,
        message: ts.flattenDiagnosticMessageText(messageText, '\n'),
      }),
    )
  const found =
    word === undefined
      ? service.getQuickInfoAtPosition(path, at)
      : service.getCompletionEntryDetails(path, at, word, undefined, undefined, undefined, undefined)
  if (found === undefined) return null
  return {
    signature: ts.displayPartsToString(found.displayParts),
    text: ts.displayPartsToString(found.documentation),
  }
})
