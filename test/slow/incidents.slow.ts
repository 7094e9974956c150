/** Audits every incident over many nights, and compares its nights with the released ones. */
import { expect, test } from 'vitest'
import { SESSION_INPUT } from '../../cli/course/kernels/newSession.ts'
import { practiceIncidents } from '../../src/lessons/format/incident/loadIncidents.ts'
import { auditIncident } from '../../src/lessons/incident/auditIncident.ts'
import { expectReleasedNights, RELEASED_INCIDENTS } from '../compatible/releasedNights.ts'

test.each(practiceIncidents())('$id is fair on 200 nights, and has no shortcut', (incident) => {
  expect(auditIncident(incident, SESSION_INPUT, 200)).toEqual([])
})

test.each(RELEASED_INCIDENTS)('%s has its released logs on 100 nights', (id) => expectReleasedNights(id, 100))
