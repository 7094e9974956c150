/** Generates the text that states a claim's verdict and the cells that support it. */
import type { ClaimCell, ClaimVerdict, Proof } from '../lesson/lesson.ts'

export const VERDICT_WORDS: { readonly [verdict in ClaimVerdict]: string } = {
  true: 'True.',
  cond: 'True only if the conditions hold.',
  imprecise: 'Not precise.',
  false: 'False.',
  opinion: 'A matter of opinion.',
}

/** Returns the sentences that follow the verdict, for a claim whose cells have all run. */
export function claimWords({ proof, verdict }: ClaimCell): string[] {
  const violations = describeViolations(proof.filter(({ part }) => mustViolate(part)))
  const holding = describeHolding(
    proof.filter(({ part }) => part === 'fixed' || part === 'with' || part === 'holds'),
  )
  const numbers = names(proof.filter(({ part }) => part === 'numbers'))
  const compare = numbers === '' ? [] : [`Compare the numbers in ${numbers}.`]
  switch (verdict) {
    case 'true':
      return [
        ...(holding === '' ? [] : [`${holding}.`]),
        ...sentence('Changed on purpose, it breaks', violations),
      ]
    case 'cond':
      return [...sentence('With them,', holding), ...sentence('Without them, it breaks', violations)]
    case 'imprecise':
    case 'false':
      return [...sentence('It breaks', violations), ...sentence('What is true instead:', holding)]
    case 'opinion':
      return compare
  }
}

/** Returns the ids of the cells that must run before the claim can be evaluated, in proof order. */
export function cellsOfProof({ proof }: ClaimCell): string[] {
  return [...new Set(proof.map(({ cell }) => cell))]
}

/** Joins words as an English list: `a, b and c`. */
export function listed(words: readonly string[]): string {
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`
}

function mustViolate(part: Proof['part']): boolean {
  return part === 'literal' || part === 'without' || part === 'mutant'
}

function sentence(before: string, words: string): string[] {
  return words === '' ? [] : [`${before} ${words}.`]
}

/** Describes the violating cells: `in 3 steps in dual-loss, and also in dual-crash and dual-twice`. */
function describeViolations(proof: readonly Proof[]): string {
  const [first] = proof
  if (first === undefined) return ''
  const others = cellNames(proof).filter((cell) => cell !== first.cell)
  const steps = first.steps === null ? '' : `in ${first.steps} ${first.steps === 1 ? 'step' : 'steps'} `
  return `${steps}in ${first.cell}${others.length === 0 ? '' : `, and also in ${listed(others)}`}`
}

/** Describes the cells in which properties hold: `calm and careful keep EffectOnce, and real keeps AC1`. */
function describeHolding(proof: readonly Proof[]): string {
  const cells = new Map<string, string[]>()
  for (const cell of cellNames(proof)) {
    const properties = listed(proof.flatMap((one) => (one.cell === cell ? (one.property ?? []) : [])))
    cells.set(properties, [...(cells.get(properties) ?? []), cell])
  }
  const groups = [...cells].map(([properties, names]) => {
    const verb = properties === '' ? 'hold' : 'keep'
    return `${listed(names)} ${verb}${names.length === 1 ? 's' : ''}${properties === '' ? '' : ` ${properties}`}`
  })
  return groups.length < 2 ? groups.join('') : `${groups.slice(0, -1).join(', ')}, and ${groups.at(-1)}`
}

function names(proof: readonly Proof[]): string {
  return listed(cellNames(proof))
}

function cellNames(proof: readonly Proof[]): string[] {
  return [...new Set(proof.map(({ cell }) => cell))]
}
