/** Scaffolds an incident from a protocol's faulty variants, or else as a copy of a built-in one. */
import { join } from 'node:path'
import { readCourseText } from '../../../src/host/files/courseFiles.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { INCIDENTS } from '../../../src/lessons/format/incident/incident.ts'
import { parseIncident } from '../../../src/lessons/format/incident/parseIncident.ts'
import { auditIncident } from '../../../src/lessons/incident/auditIncident.ts'
import { cellsUsing } from '../../../src/lessons/run/cellChanges.ts'
import { SESSION_INPUT } from '../../course/kernels/newSession.ts'
import { readLessons } from '../../course/readLessons.ts'
import { UsageProblem } from '../../errors.ts'
import type { Io } from '../command.ts'
import type { SearchRequest } from './searchRequest.ts'
import { incidentDrafts } from './templates/incidentFromProtocol.ts'
import { printSteps, requireNew, writeNew } from './writeNew.ts'

export function newIncident(io: Io, name: string, request: SearchRequest | null): number {
  if (!/^[a-z][a-z0-9-]*$/.test(name))
    throw new UsageProblem(
      `"${name}" is not a valid name for an incident`,
      'use lowercase letters, digits and dashes, as in lost-order',
    )
  const path = join('lessons', INCIDENTS, `${name}.md`)
  const title = name[0]!.toUpperCase() + name.slice(1).replaceAll('-', ' ')
  const [tryIt, audit] = [`try it: ${programName()} incident ${name}`, `run: ${programName()} audit ${name}`]
  if (request !== null) {
    const { protocol } = request
    requireNew(io, [path])
    const { lessons } = readLessons()
    const lesson = lessons.find((one) => cellsUsing(one, protocol.name).length > 0) ?? lessons.at(-1)
    const drafts = incidentDrafts(title, request, lesson?.id ?? name)
    const fair = drafts.find((text) => isFair(`${INCIDENTS}/${name}.md`, text))
    const files = writeNew(io, { [path]: fair ?? drafts[0]! })
    return printSteps(io, files, `Generated from ${protocol.name}, with general faults. `, [
      ...(fair === undefined
        ? [
            `${path}: add episodes or logs, because these don't give a fair night for every cause. To see what is missing, ${audit}`,
          ]
        : []),
      tryIt,
      `${path}: rewrite the ticket, the logs, the hints, the fixes and the debrief`,
      audit,
    ])
  }
  const example = readCourseText(join(packageRoot(), 'lessons', INCIDENTS, 'charged-twice.md'))
  const files = writeNew(io, { [path]: example.replace(/^title: .*/m, `title: "${title}"`) })
  return printSteps(io, files, 'This is a complete example for you to adapt. ', [
    tryIt,
    `${path}: choose the system and two to five causes, and write an episode that triggers each`,
    'rewrite the logs, the fixes, the ticket, the debrief, and "lesson" and "source" at the top',
    audit,
  ])
}

function isFair(file: string, text: string): boolean {
  return auditIncident(parseIncident(file, text), SESSION_INPUT).every(({ isAdvice }) => isAdvice)
}
