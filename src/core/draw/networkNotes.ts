/** Words the faults that no wall or tile shows: slow links, and faults that wait for their moment. */
import { type LocalizableText, sentence } from '../base/text/localizableText.ts'
import type { Scene } from '../base/views/scene.ts'
import { describeArmed } from '../world/faults/describeArmed.ts'
import { groupSlowLinks, type Links, nameLinks } from '../world/faults/links.ts'
import type { World } from '../world/world.ts'

export function describeDelay({ links, ms }: NonNullable<Scene['slow']>[number]): LocalizableText {
  return sentence`slow: ${nameLinks(links)}, ${ms} ms more`
}

export function describeSlowLinks(network: Links): LocalizableText[] {
  return groupSlowLinks(network).map(describeDelay)
}

export function describeNetwork(state: World): string[] {
  return [...describeSlowLinks(state), ...(state.armed ?? []).map(describeArmed)].map(({ text }) => text)
}
