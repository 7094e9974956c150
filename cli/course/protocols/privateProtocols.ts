/** Finds the protocols that `course.yaml` keeps from students, and the lessons and incidents that run them. */
import { join } from 'node:path'
import { isSecret } from '../../../src/exercises/format/isSecret.ts'
import { courseProtocols } from '../../../src/host/protocolLoader/loadedProtocols.ts'
import { sourcePlatform } from '../../../src/host/protocolLoader/nodeSourcePlatform.ts'
import type { ProtocolCode } from '../../../src/host/protocolLoader/sourcePlatform.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Access } from '../../../src/lessons/format/course/parseProtocolAccess.ts'
import type { Incident } from '../../../src/lessons/format/incident/incident.ts'
import { type Cell, cellsOf, chainTo, isRun, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { clustersIn } from '../../../src/lessons/run/cellChanges.ts'
import { bundledFiles } from './bundledFiles.ts'

const bundled = new Map<string, readonly string[]>()

/** Returns `bundledFiles` of a file in `protocols/`. A process never reloads those, so the result is cached. */
export function filesOf(file: string): readonly string[] {
  return bundled.getOrInsertComputed(file, () => bundledFiles(file))
}

/** Returns the paths of the files to which `course.yaml` gives this setting. */
export function filesMarked(access: Access): readonly string[] {
  const { folder, protocols = {} } = currentCourse()
  return Object.keys(protocols)
    .filter((name) => protocols[name] === access)
    .map((name) => join(folder, 'protocols', name))
}

export function accessOf(file: string): Access | undefined {
  return (['private', 'public'] as const).find((access) => filesMarked(access).includes(file))
}

/** Returns true if the file is marked private, or imports one that is. */
export function isPrivate(file: string): boolean {
  return filesMarked('private').some((one) => filesOf(file).includes(one))
}

/** Returns true for any file of the course in `root` that students must never receive. */
export function isPrivateFile(root: string, file: string): boolean {
  return accessOf(file) === 'private' || isSecret(root, file)
}

export function namesIn({ file }: ProtocolCode): readonly string[] {
  return courseProtocols().flatMap((one) => (one.file === file ? one.protocol.name : []))
}

export function runs(user: Lesson | Incident, code: ProtocolCode): boolean {
  const cells = 'system' in user ? [{ source: user.system[0]!.text }] : cellsOf(user)
  return cells.flatMap(clustersIn).some((name) => namesIn(code).includes(name))
}

export function privateNames(): readonly string[] {
  return sourcePlatform
    .ownProtocols()
    .filter(({ file }) => isPrivate(file))
    .flatMap(namesIn)
}

/** A cell that loads a saved run may get one of any protocol in its lesson. */
export function needsProtocols(lesson: Lesson, cell: Cell, names: readonly string[]): boolean {
  const chain = isRun(cell) ? chainTo(lesson, cell) : [cell]
  const loads = chain.some(({ source }) => /^\s*(?:load|compare)\b/m.test(source))
  return (loads ? cellsOf(lesson) : chain).flatMap(clustersIn).some((name) => names.includes(name))
}

/** Returns a cell whose output, which is part of the lesson's file, has code of one of these protocols. */
export function quotingCell(lesson: Lesson, names = privateNames()): Cell | undefined {
  return cellsOf(lesson).find(
    (cell) =>
      isRun(cell) && /^\s*show\s+(?:code|flaw)\b/m.test(cell.source) && needsProtocols(lesson, cell, names),
  )
}

export function runsPrivateProtocol(user: Lesson | Incident): boolean {
  return sourcePlatform.ownProtocols().some((code) => runs(user, code) && isPrivate(code.file))
}
