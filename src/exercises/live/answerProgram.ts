/** Compiles an answer, with its exercise's checks and picture, to plain data that any thread can load. */

import { readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { decodeText } from '../../core/base/decodeText.ts'
import type { Sources } from '../../host/protocolLoader/compiledModule.ts'
import { placesOf } from '../../host/protocolLoader/courseProtocols.ts'
import {
  type CompiledAnswer,
  type CompileResult,
  compileAnswer,
  placeText,
} from '../../host/sandbox/compileAnswer.ts'
import type { BuiltProgram } from '../../systems/lockstep/builtProgram.ts'
import { compileProgramStore } from '../../systems/lockstep/compileProgramStore.ts'
import { withInheritedFiles } from '../check/withInheritedFiles.ts'
import { bundleChecks } from '../format/bundleChecks.ts'
import type { Exercise } from '../format/exercise.ts'
import { checksFile } from '../format/exerciseFolders.ts'
import { bundlePicture } from '../format/pictureFile.ts'
import { isProgramEntry } from '../format/programStore.ts'

export interface AnswerProgram {
  readonly exercise: Pick<Exercise, 'id' | 'folder' | 'noScenarios'>
  /** The name of the answer's entry file. */
  readonly file: string
  readonly code: string
  /** The source location of each line of `code`, such as `start.ts:16`. */
  readonly places: readonly (string | null)[]
  /** The source location of each loop and function, by the number that `code` reports for it. */
  readonly sites: readonly (string | null)[]
  readonly sources: Sources
  /** The bundled checks, which define the cluster. */
  readonly checks: string
  readonly picture: string | null
  /** Set for a store in another language, which has no `code`. */
  readonly built?: BuiltProgram | undefined
}

/** A mistake in the answer that keeps it from running. The message includes the place. */
export class AnswerMistake extends Error {
  override readonly name = 'AnswerMistake'
}

/** Rejects with `AnswerMistake` if the answer doesn't compile, and with `ExerciseProblem` if the picture doesn't. */
export function compileProgram(exercise: Exercise, entry: string): Promise<AnswerProgram> {
  return withInheritedFiles(entry, async (file) => {
    const isProgram = exercise.stage !== undefined && isProgramEntry(file)
    const compiled: CompileResult & { built?: BuiltProgram } = await (isProgram
      ? compileProgramStore(dirname(file))
      : compileAnswer(file))
    if (compiled.kind === 'problem') {
      const { message, place, next } = compiled.problem
      throw new AnswerMistake(`${place === null ? '' : `${placeText(place)}: `}${message}; ${next}`)
    }
    const { id, folder, noScenarios } = exercise
    const places = placesOf(compiled.program, '')
    return {
      exercise: { id, folder, noScenarios },
      file: basename(file),
      code: compiled.program.code,
      places,
      sites: sitesOf(compiled.program),
      sources: sourcesAt(dirname(file), places),
      built: compiled.built,
      checks: bundleChecks(checksFile(exercise)).code,
      picture: bundlePicture(exercise)?.code ?? null,
    }
  })
}

function sitesOf({ code, placeOfSite }: CompiledAnswer): AnswerProgram['sites'] {
  // Every site decrements the fuel, so there are no more sites than decrements.
  return code.split('if(--').map((_, site) => {
    const place = placeOfSite(site)
    return place && `${place.file}:${place.line}`
  })
}

function sourcesAt(folder: string, places: AnswerProgram['places']): Sources {
  const names = new Set(places.flatMap((place) => /^(.+\.[jt]s):\d+$/.exec(place ?? '')?.[1] ?? []))
  return Object.fromEntries(
    [...names].flatMap((name) => {
      try {
        return [[name, decodeText(readFileSync(join(folder, name)))]]
      } catch {
        // The file was removed after it was compiled, so another reload follows.
        return []
      }
    }),
  )
}
