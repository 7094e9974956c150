/** Describes a scene for a screen reader, which can't use the picture. */
import { say, t } from '../../core/base/text/language.ts'
import { commaList, sentences } from '../../core/base/text/phrasing.ts'
import type { Scene, SceneMessage, SceneNode } from '../../core/base/views/scene.ts'
import { describeDelay } from '../../core/draw/networkNotes.ts'
import { badgeOf } from '../html/figure/tileDiagram/survey.ts'

export function sceneWords({ nodes, clients, messages, cuts, slow = [] }: Scene): string {
  const links = cuts.map(({ from, to, isOneWay }) =>
    isOneWay ? t("{from} can't reach {to}", { from, to }) : t('{from}–{to} cut', { from, to }),
  )
  return sentences([
    ...nodes.map((node) => describe(node.name, stateOf(node))),
    ...clients.map(({ name, request, reply }) => describe(name, [request, reply ?? t('no reply yet')])),
    describe(t('Messages in flight'), messages.map(messageWords)),
    describe(t('Network'), [...links, ...slow.map((one) => say(describeDelay(one)))]),
  ])
}

function describe(subject: string, parts: readonly string[]): string {
  const facts = commaList(parts.filter((part) => part !== ''))
  return facts === '' ? '' : t('{subject}: {facts}.', { subject, facts })
}

function stateOf(node: SceneNode): string[] {
  const entries = (node.log ?? []).flatMap((entry) => {
    if (entry === null) return []
    return entry.committed === true
      ? t('entry {text} (committed)', { text: entry.text })
      : t('entry {text}', { text: entry.text })
  })
  const values = node.values.map(({ column, text }) => text && `${column} ${text}`)
  return [node.role, badgeOf(node), node.term?.text ?? '', ...values, ...entries]
}

function messageWords({ label, from, to, fate }: SceneMessage): string {
  const message = t('{label} from {from} to {to}', { label, from, to })
  return fate === 'lost' ? t('{message} (lost)', { message }) : message
}
