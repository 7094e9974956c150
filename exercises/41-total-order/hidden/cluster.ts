/** The group that answers run in, its properties, and helpers that script its links. */
import { answer, byHand, type Choice, defineProtocol, expectFinished, formatValue, labelBy, makeModel, type Protocol, property, type ScriptedRun } from 'splitbrain/checks'

export const MEMBERS = ['n1', 'n2', 'n3']

export const RULES = {
  once: 'A member delivers a post at most once, and only if a client wrote it.',
  order: 'All members deliver posts in the same order.',
  all: 'Every member delivers every post, including its own, even if nobody posts again.',
}

/** The time that the task allows for delivery once messages are fast again. */
export const DEADLINE_MS = 2000
/** Beyond these limits a loop is likely, and only the run's own `wait` can report it. */
const MAX_STEPS = 5000
const MAX_IN_FLIGHT = 400

type Fold = {
  readonly written: readonly string[]
  /** The texts that each member has delivered, in order. */
  readonly delivered: { readonly [member: string]: readonly string[] }
}

const FIRST: Fold = { written: [], delivered: {} }

/** Texts are kept as JSON, so that a missing, empty or non-string one is visible in a message. */
const see: Parameters<typeof property<Fold>>[0]['see'] = (fold, seen) => {
  if (seen.kind === 'invoke')
    return { ...fold, written: [...fold.written, JSON.stringify(seen.body['text'])] }
  if (seen.kind !== 'output' || seen.body.type !== 'deliver') return fold
  const texts = [...(fold.delivered[seen.node] ?? []), JSON.stringify(seen.body['text'] ?? null)]
  return { ...fold, delivered: { ...fold.delivered, [seen.node]: texts } }
}

const deliveredOnce = property<Fold>({
  name: 'DeliveredOnce',
  says: 'a member delivers a post at most once, and only if a client wrote it',
  first: FIRST,
  see,
  judge: {
    kind: 'always',
    broken({ written, delivered }) {
      for (const [member, texts] of Object.entries(delivered))
        for (const [i, text] of texts.entries()) {
          if (!written.includes(text)) return `${member} delivered the text ${text}, which no client wrote`
          if (texts.indexOf(text) < i) return `${member} delivered ${text} twice`
        }
      return null
    },
  },
})

const totalOrder = property<Fold>({
  name: 'TotalOrder',
  says: 'all members deliver posts in the same order',
  first: FIRST,
  see,
  judge: {
    kind: 'always',
    broken({ delivered }, { names }) {
      for (const one of names)
        for (const other of names) {
          const [ours, theirs] = [delivered[one] ?? [], delivered[other] ?? []]
          const i = ours.findIndex((text, i) => i < theirs.length && text !== theirs[i])
          if (i >= 0)
            return `in position ${i + 1}, ${one} delivered ${ours[i]}, but ${other} delivered ${theirs[i]}`
        }
      return null
    },
  },
})

const allDelivered = property<Fold>({
  name: 'AllDelivered',
  says: 'every member delivers every post, even if nobody posts again',
  first: FIRST,
  see,
  judge: {
    kind: 'atRest',
    broken({ written, delivered }, { names }) {
      for (const text of written) {
        const member = names.find((name) => !delivered[name]?.includes(text))
        if (member !== undefined) return `${member} did not deliver ${text}`
      }
      return null
    },
  },
})

export function protocol(): Protocol {
  const { member } = answer('member')
  return defineProtocol({
    name: 'total-order',
    says: 'a group whose members deliver the same posts in the same order',
    cluster: MEMBERS,
    wire: 'fifo',
    roles: () => ({ member }),
    requests: { write: { to: 'member', fields: { text: 'hello' }, says: 'broadcasts a post' } },
    properties: [deliveredOnce, totalOrder, allDelivered],
    label,
  })
}

const label = labelBy({
write: ({ text }) => ['write', formatValue(text)],
post: ({ text, stamp }) => ['post', `${formatValue(text)}, timestamp ${stamp}`],
ack: ({ stamp }) => ['ack', `timestamp ${stamp}`],
deliver: ({ text }) => `delivers ${formatValue(text)}`,
})

export function group(): ScriptedRun {
  return byHand(makeModel(protocol()))
}

/** Hands a post to a member at once, and leaves the resulting messages in flight. */
export function write(run: ScriptedRun, member: string, text: string): ScriptedRun {
  run.request(member, { type: 'write', text }, 'user')
  const { from, to, body, op } = run.world.wire.at(-1)!
  return run.take({ kind: 'deliver', parcel: { from, to, body, op }, atUs: run.world.timeUs })
}

/** Lets the deadline pass, and requires that every member has delivered every post. */
export function expectDelivered(run: ScriptedRun): void {
  expectFinished(run.wait(DEADLINE_MS))
}

/** A link on which nothing arrives for `ms` from now, whenever and whatever the answer sends. */
export class SlowLink {
  private readonly untilUs: number

  constructor(
    private readonly run: ScriptedRun,
    private readonly from: string,
    private readonly to: string,
    ms: number,
  ) {
    this.untilUs = run.world.timeUs + ms * 1000
  }

  /** Lets time pass, by default until the link has recovered. */
  wait(ms = (this.untilUs - this.run.world.timeUs) / 1000): void {
    const endUs = this.run.world.timeUs + ms * 1000
    this.playUntil(endUs)
    this.run.wait((endUs - this.run.world.timeUs) / 1000)
  }

  /** Like `wait`, but the link recovers early if the answer's periodic messages would make the run too long. */
  waitWithinLimits(): void {
    const { run } = this
    this.playUntil(this.untilUs - 1)
    for (const { from, to, body, op } of run.world.wire.filter((one) => this.carries(one)))
      run.take({ kind: 'deliver', parcel: { from, to, body, op }, atUs: run.world.timeUs })
  }

  private playUntil(endUs: number): void {
    const { run } = this
    for (let steps = 0; steps < MAX_STEPS && run.world.wire.length < MAX_IN_FLIGHT; steps++) {
      this.holdBack()
      const next = nextEvent(run)
      if (next === undefined || next.dueUs > endUs) break
      run.take(next.choice)
    }
  }

  private carries({ from, to }: { readonly from: string; readonly to: string }): boolean {
    return from === this.from && to === this.to
  }

  /** Delaying the link's first message is enough for later ones, which queue behind it when they are sent. */
  private holdBack(): void {
    const { run, untilUs } = this
    const early = run.world.wire.filter((one) => this.carries(one) && one.dueUs < untilUs)
    for (const { from, to, body, op, dueUs } of early)
      run.take({ kind: 'delay', parcel: { from, to, body, op }, byUs: untilUs - dueUs })
  }
}

/** Returns the message or timer that is due first. Messages that are due together stay in the order sent. */
export function nextEvent({ world }: ScriptedRun): { dueUs: number; choice: Choice } | undefined {
  const events: { dueUs: number; choice: Choice }[] = []
  for (const { from, to, body, op, dueUs } of world.wire)
    events.push({ dueUs, choice: { kind: 'deliver', parcel: { from, to, body, op } } })
  for (const [node, { timers }] of Object.entries(world.nodes))
    for (const { timer, arg, dueUs } of timers)
      events.push({ dueUs, choice: { kind: 'fire', node, timer, arg } })
  return events.sort((a, b) => a.dueUs - b.dueUs)[0]
}
