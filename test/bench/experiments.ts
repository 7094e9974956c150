/** Measures a sweep beside the same commands piped into the prompt. */
import { type Figures, quantile } from './measure.ts'
import { programCost } from './programCost.ts'

const RUNS = 300
const commandsOf = (seed: string | number): string =>
  `cluster raft-election seed=${seed}\nrun 1s\ncrash leader\nrun 3s\n`
const SWEEP = `sweep({ seed: ${RUNS} }, ({ seed }) => ({ now: trial(\`${commandsOf(`\${seed}`)}\`).now }))\n`

export const experimentRows: { readonly [name: string]: () => Figures } = {
  'a sweep of 300 runs'() {
    const piped = Array.from({ length: RUNS }, (_, i) => commandsOf(i + 1)).join('')
    const rounds = [1, 2, 3].map(() =>
      [piped, SWEEP, SWEEP + SWEEP].map((input) => programCost(['repl'], input).seconds),
    )
    const [pipe, sweep, twice] = [0, 1, 2].map((i) =>
      quantile(
        rounds.map((round) => round[i]!),
        0.5,
      ),
    ) as [number, number, number]
    return {
      'the same commands in a pipe, CPU s': pipe,
      'the sweep, CPU s': sweep,
      'times the pipe [<= 1.2]': sweep / pipe,
      'the sweep twice, times once': twice / sweep,
    }
  },
}
