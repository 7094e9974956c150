/** Finds the choices that end faults. */
import type { Choice } from '../choice.ts'
import type { World } from '../world.ts'
import { hasFaultyLink, listFaultyLinks } from './links.ts'

/** Returns the choice that ends a lasting fault. */
export function repairOf(fault: Choice): Choice {
  if (fault.kind === 'crash') return { kind: 'restart', node: fault.node }
  if (fault.kind === 'pause') return { kind: 'resume', node: fault.node }
  if (fault.kind === 'clock') return { ...fault, stepUs: -fault.stepUs, rate: fault.rate && [1, 1] }
  return { kind: 'heal', ...('links' in fault && { links: fault.links }) }
}

/** Returns the single choices that end every fault of a state. */
export function listRepairs(state: World): Choice[] {
  const nodes = Object.entries(state.nodes)
  return [
    ...(hasFaultyLink(state) ? [{ kind: 'heal' } as const] : []),
    ...nodes.flatMap(([node, { paused }]): Choice[] => (paused ? [{ kind: 'resume', node }] : [])),
    ...nodes.flatMap(([node, { up }]): Choice[] => (up ? [] : [{ kind: 'restart', node }])),
  ]
}

/** Returns the choice that heals those of the links that are faulty. If no others are, it needn't name them. */
export function healLinksOf(state: World, named: readonly string[]): Choice & { kind: 'heal' } {
  const faulty = listFaultyLinks(state)
  const links = faulty.filter((link) => named.includes(link))
  return links.length === faulty.length ? { kind: 'heal' } : { kind: 'heal', links }
}
