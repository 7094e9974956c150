/** The cost of `splitbrain run` on 8,000 lines beside 800, for several kinds of scenario. */
import type { Figures } from './measure.ts'
import { programCost } from './programCost.ts'

const transaction = (i: number) => [`request client tm begin tx=t${i}`, 'deliver all']

const SHAPES: { readonly [name: string]: readonly [first: string, round: (i: number) => string[]] } = {
  transactions: ['cluster two-phase-commit', transaction],
  'with expect and check': [
    'cluster two-phase-commit',
    (i) => [...transaction(i), `expect sent vote from rm1 tx=t${i}`, 'check AC1'],
  ],
  'with sparse checks': [
    'cluster two-phase-commit',
    (i) => [...transaction(i), ...(i % 5 === 4 ? ['check AC1 AC2'] : [])],
  ],
  verbs: ['cluster single-copy-register', (i) => [`put v${i}`]],
  requests: ['cluster single-copy-register', (i) => [`request c${i % 2} s1 put value=v${i}`, 'deliver all']],
  timers: ['cluster raft-key-value', () => ['run 20ms']],
}

export const scenarioRows: { readonly [name: string]: () => Figures } = {
  'scenario: 8,000 lines beside 800'() {
    const figures = Object.entries(SHAPES).flatMap(([name, [first, round]]) => {
      const lines = [first]
      for (let i = 0; lines.length < 8000; i++) lines.push(...round(i))
      const costOf = (count: number) => programCost(['run', '-'], lines.slice(0, count).join('\n'))
      const [short, long] = [costOf(800), costOf(8000)]
      return [
        [`${name}: CPU s, MB at 800`, `${short.seconds.toFixed(2)}, ${short.megabytes}`],
        [`${name}: CPU s, MB at 8,000 (400)`, `${long.seconds.toFixed(2)}, ${long.megabytes}`],
        [`${name}: CPU ratio (${name === 'with expect and check' ? 5 : 11})`, long.seconds / short.seconds],
      ]
    })
    return Object.fromEntries(figures)
  },
}
