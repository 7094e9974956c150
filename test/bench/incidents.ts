/** Measures how long an incident takes to open, and to judge an alibi or a fix. */
import { spawnSync } from 'node:child_process'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { SESSION_INPUT } from '../../cli/course/kernels/newSession.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { temporaryFolder } from '../../src/host/files/temporaryFolder.ts'
import { practiceIncidents } from '../../src/lessons/format/incident/loadIncidents.ts'
import { IncidentEngine } from '../../src/lessons/incident/incidentEngine.ts'
import { Investigation } from '../../src/lessons/incident/investigation.ts'
import { type Figures, quantile, timed } from './measure.ts'

const SEEDS = [1, 2, 3]

export const incidentRows: { readonly [name: string]: () => Figures } = {
  'incidents: opening, alibis and fixes'() {
    const [opening, alibis, fixes]: [number[], number[], number[]] = [[], [], []]
    const workspace = temporaryFolder()
    for (const incident of practiceIncidents())
      for (const seed of SEEDS) {
        const words = ['--workspace', workspace, 'incident', incident.id, '--seed', String(seed)]
        const began = performance.now()
        const { status } = spawnSync(process.execPath, [join(packageRoot(), 'cli/splitbrain.cjs'), ...words])
        opening.push(performance.now() - began)
        if (status !== 0) throw new Error(`${incident.id} didn't open with seed ${seed}`)
        const engine = new IncidentEngine(incident, seed, SESSION_INPUT)
        const { evidence, truth } = engine.mystery
        const investigation = new Investigation(evidence, truth, { seed }, undefined, () => {})
        for (const { place } of evidence.logs.flatMap(({ lines }) => lines))
          alibis.push(1000 * timed(() => investigation.cite('A', place)).seconds)
        for (const index of evidence.fixes.keys()) fixes.push(1000 * timed(() => engine.fix(index)).seconds)
      }
    rmSync(workspace, { recursive: true, force: true })
    return {
      'from starting the program to the logs, wall p50 ms [<= 1000]': quantile(opening, 0.5),
      'from starting the program to the logs, wall max ms': quantile(opening, 1),
      'judging an alibi, p50 ms [<= 1000]': quantile(alibis, 0.5),
      'judging a fix, p50 ms [<= 1000]': quantile(fixes, 0.5),
      'judging a fix, max ms': quantile(fixes, 1),
    }
  },
}
