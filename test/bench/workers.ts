/** Measures application checks with workers and leases, each with one crash and one timeout. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { explore, makeModel } from '../../src/index.ts'
import { checkoutProtocol, SHOPS } from './app/checkoutProtocol.ts'
import { type Figures, timed } from './measure.ts'
import { programCost } from './programCost.ts'

/** The bench runs as `.build/bench.mjs`. */
const ROOT = join(import.meta.dirname, '..')

const readProgram = (name) => readFileSync(join(ROOT, 'test/bench/app', name), 'utf8')

/** Returns the CPU seconds that the search of the hand-written checkout takes. */
export function measureCheckoutProtocol(): number {
  const budgets = { crashes: 1, timeouts: 1, mayCrash: SHOPS }
  return timed(() => explore(makeModel(checkoutProtocol), { budgets, maxWorlds: 2_000_000 })).seconds
}

/** Runs only one check of a program. The command's start is subtracted, as the baseline is a search alone. */
function measureCheck(text: string, name: 'right' | 'broken') {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-bench-'))
  const file = join(folder, 'app.ts')
  writeFileSync(file, text.replace(new RegExp(`^checkApp\\('(?!${name}).*$`, 'm'), ''))
  const { status, stdout } = spawnSync(process.execPath, [join(ROOT, 'cli/splitbrain.cjs'), 'run', file], {
    encoding: 'utf8',
  })
  const { seconds, megabytes } = programCost(['run', file], '', ROOT, status!)
  rmSync(folder, { recursive: true })
  const states = Number(/([\d,]+) states/.exec(stdout)?.[1].replaceAll(',', ''))
  return { status, states, megabytes, seconds: seconds - programCost(['--version']).seconds }
}

function compareTwins(text: string, target: number, maxStates?: number): Figures {
  const baseline = measureCheckoutProtocol()
  const [right, broken] = [measureCheck(text, 'right'), measureCheck(text, 'broken')]
  return {
    'the hand-written protocol, CPU s': baseline,
    'exit codes [<= 0]': right.status + broken.status,
    [maxStates === undefined ? 'states' : `states [<= ${maxStates}]`]: right.states,
    [`times the protocol [<= ${target}]`]: right.seconds / baseline,
    'its broken twin, times the protocol [<= 1]': broken.seconds / baseline,
    'peak MB [<= 1000]': Math.max(right.megabytes, broken.megabytes),
  }
}

export const workerRows = {
  'workers: an outbox': () => compareTwins(readProgram('outbox.ts'), 3, 50_000),
  'workers: a job table': () => compareTwins(readProgram('jobTable.ts'), 3, 50_000),
  'workers: a cron job': () => compareTwins(readProgram('cron.ts'), 3, 50_000),
  'workers: an outbox with RETURNING *': () =>
    compareTwins(
      readProgram('outbox.ts')
        .replace('RETURNING id', 'RETURNING *')
        .replace('RETURNING events.id, order_id', 'RETURNING events.*'),
      8,
    ),
  'workers: an outbox with two requests': () =>
    compareTwins(
      readProgram('outbox.ts').replace("ann: () => placeOrder('lamp')", "$&, bob: () => placeOrder('desk')"),
      8,
    ),
  'workers: a checkout with an audit table'(): Figures {
    const { status, states, seconds, megabytes } = measureCheck(readProgram('auditedCheckout.ts'), 'right')
    return {
      'exit code [<= 0]': status,
      'states [<= 26666]': states,
      'CPU s': seconds,
      'peak MB [<= 1000]': megabytes,
    }
  },
}
