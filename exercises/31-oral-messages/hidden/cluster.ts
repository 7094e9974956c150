/** The generals that answers run in: a commander who is given, and lieutenants who are the answer's. */
import {
  answer,
  byHand,
  type CouncilOptions,
  councilOf,
  type Model,
  oralMessages,
  type Protocol,
  type ScriptedRun,
  withSilent,
} from 'splitbrain/checks'

export type Order = 'attack' | 'retreat'

export const ORDERS: readonly Order[] = ['attack', 'retreat']

export function protocol(): Protocol {
  const { lieutenant } = answer('lieutenant')
  const { commander } = oralMessages.roles(oralMessages.rules)
  const roles = { commander: commander!, lieutenant }
  return withSilent(oralMessages, 'generals that relay the orders they receive', roles)
}

export function council(options: CouncilOptions = {}, judged = false): Model {
  return councilOf(protocol(), options, judged)
}

export function gathered(options: CouncilOptions = {}, judged = false): ScriptedRun {
  return byHand(council(options, judged))
}

/** The last one on the path says to `to` what is said to have come along it. */
export function say(run: ScriptedRun, to: string, path: readonly string[], value: Order): ScriptedRun {
  return run.receive(to, path.at(-1)!, { type: 'order', path: [...path], value })
}
