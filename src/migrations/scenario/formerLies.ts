/** Up to 1.5, a stored line named a lie by its whole label, as in `saying="attack :c"`. This table keeps those labels. */
import { ownValue } from '../../core/base/ownValue.ts'
import type { StoredBody } from './formerLabels.ts'

type Verify = (by: string, value: { order: unknown; chain: unknown }, signature: unknown) => boolean
type Link = { readonly by: string; readonly signature: unknown }

/** `{name}` is a field, or one of the parts below. */
const FORMER_LIES: readonly (readonly [protocols: RegExp, labels: { readonly [type: string]: string }])[] = [
  [/^signed-messages/, { order: '{value} :{checkedSigners}' }],
  [/^my-signed-messages/, { order: '{value} :{signers}' }],
  [/^oral-messages/, { order: '{value}{relays}' }],
  [/^my-oral-messages/, { order: '{value} [{path}]' }],
  [
    /pbft/,
    {
      submit: 'submit {command}',
      request: 'request {command}',
      prePrepare: 'propose {seq}={command}',
      prepare: 'prepare {seq}={command}',
      commit: 'commit {seq}={command}',
      viewChange: 'view {view}? {slots}{trickNote}',
      newView: 'view {view}: {slots}{trickNote}',
      history: 'done: {executed}',
    },
  ],
]

/** Returns null for a message that the table doesn't have. */
export function findFormerLie(protocol: string, body: StoredBody, verify: Verify): string | null {
  const labels = FORMER_LIES.find(([pattern]) => pattern.test(protocol))?.[1] ?? {}
  const template = ownValue(labels, body.type)
  if (template === undefined) return null
  const parts: StoredBody = { ...body, ...listParts(body, verify) }
  return template.replace(/\{(\w+)\}/g, (_, name: string) => String(parts[name]))
}

function listParts(body: StoredBody, verify: Verify): { readonly [name: string]: string } {
  const listOf = <T>(value: unknown): readonly T[] => (Array.isArray(value) ? value : [])
  const chain = listOf<Link>(body['chain']).map(({ by, signature }) => ({ by, signature }))
  const isValid = ({ by, signature }: Link, i: number): boolean =>
    verify(by, { order: body['value'], chain: chain.slice(0, i) }, signature)
  const relays = listOf<string>(body['path']).slice(1)
  const slots = listOf<{ seq: number; command: string }>(body['certificates'] ?? body['proposals'])
  return {
    signers: chain.map(({ by }) => by).join(':'),
    checkedSigners: chain.map((link, i) => link.by + (isValid(link, i) ? '' : '!')).join(':') || 'unsigned',
    relays: relays.length === 0 ? '' : ` (${relays.join(' ')})`,
    slots: slots.map(({ seq, command }) => `${seq}=${command}`).join(' ') || 'none',
    trickNote: 'trick' in body ? ` (${String(body['trick'])})` : '',
    executed: listOf<string>(body['commands']).join(' '),
  }
}
