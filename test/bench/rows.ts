/**
 * The benchmark's rows, by name. Unless a label says otherwise, times are CPU times, which vary least on a
 * busy machine.
 */

import { appRows } from './app.ts'
import { browserCheckRows } from './browserCheck.ts'
import { checkRows } from './check.ts'
import { experimentRows } from './experiments.ts'
import { exploreRows } from './explore.ts'
import { exportRows } from './exportSite.ts'
import { figureControlRows } from './figureControls.ts'
import { fuzzRows } from './fuzz.ts'
import { historyRows } from './history.ts'
import { incidentRows } from './incidents.ts'
import { languageRows } from './languages.ts'
import { lessonRows } from './lessons.ts'
import { liveLessonRows } from './liveLesson.ts'
import type { Figures } from './measure.ts'
import { ownProtocolRows } from './ownProtocol.ts'
import { pageByteRows } from './pageBytes.ts'
import { parallelSearchRows } from './parallelSearch.ts'
import { playerRows } from './player.ts'
import { previewRows } from './preview.ts'
import { projectRows } from './project.ts'
import { promptRows } from './prompt.ts'
import { realAppRows } from './realApp.ts'
import { scenarioRows } from './scenario.ts'
import { serverRows } from './servers.ts'
import { simulateRows } from './simulate.ts'
import { storeRows } from './store.ts'
import { terminalRows } from './terminal.ts'
import { waitRows } from './waits.ts'
import { watchRows } from './watch.ts'
import { workerRows } from './workers.ts'

const rows: { readonly [name: string]: () => Figures | Promise<Figures> } = {
  ...exploreRows,
  ...ownProtocolRows,
  ...parallelSearchRows,
  ...simulateRows,
  ...fuzzRows,
  ...historyRows,
  ...scenarioRows,
  ...promptRows,
  ...experimentRows,
  ...lessonRows,
  ...liveLessonRows,
  ...exportRows,
  ...pageByteRows,
  ...previewRows,
  ...checkRows,
  ...browserCheckRows,
  ...projectRows,
  ...languageRows,
  ...serverRows,
  ...appRows,
  ...workerRows,
  ...realAppRows,
  ...storeRows,
  ...waitRows,
  ...watchRows,
  ...terminalRows,
  ...figureControlRows,
  ...incidentRows,
  ...playerRows,
}

const [name = '--names'] = process.argv.slice(2)
const row = rows[name]
if (row === undefined) console.log(JSON.stringify(Object.keys(rows)))
else console.log(JSON.stringify({ name, figures: await row() }))
