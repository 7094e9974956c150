/** The replicas that answers run in: the answer's, and silent ones in whose names a check speaks. */
import {
  answer,
  type Body,
  byHand,
  canonicalText,
  defineNode,
  defineProtocol,
  type Json,
  type Model,
  makeModel,
  type Protocol,
  pbft,
  type ScriptedRun,
} from 'splitbrain/checks'

export type Proposal = { readonly view: number; readonly seq: number; readonly command: string }
type Signature = { readonly by: string; readonly signature: string }
export type Certificate = Proposal & { readonly signatures: readonly Signature[] }
export type Report = Signature & { readonly view: number; readonly certificates: readonly Certificate[] }

export const TIMEOUT_MS = 200

/** It does nothing. The check sends messages in its name. */
const silent = defineNode<Record<string, never>, never>({ start: () => ({}), on: {} })

export function protocol(): Protocol {
  return defineProtocol({
    name: 'pbft',
    says: 'replicas, some of which may be Byzantine',
    cluster: ['r0', 'r1', 'r2', 'r3'],
    roles: () => ({ ...answer('replica'), silent }),
    params: { silent: { default: [], says: 'the replicas that stay silent' } },
    assign: (names, params) =>
      Object.fromEntries(
        names.map((name) => [
          name,
          {
            role: (params['silent'] as readonly string[]).includes(name) ? 'silent' : 'replica',
            peers: names.filter((other) => other !== name),
            config: { timeoutMs: TIMEOUT_MS },
          },
        ]),
      ),
    requests: {
      submit: { to: 'replica', fields: { command: 'A' }, says: 'submits a command for execution' },
    },
    wire: 'fifo',
    properties: pbft.properties.filter(({ name }) => ['Agreement', 'AnswersInTheEnd'].includes(name)),
    // Further kinds of lie would change the seeded runs, and with them the grades of existing answers.
    lies: (said, liar) => pbft.lies!(said, liar).filter((lie) => !('trick' in lie)),
    label: pbft.label!,
  })
}

export interface ClusterOptions {
  /** How many there are, or their names. */
  readonly replicas?: number | readonly string[]
  readonly silent?: readonly string[]
  readonly properties?: readonly string[]
  readonly delayMs?: readonly [number, number]
}

export const namesOf = (replicas: number | readonly string[]): readonly string[] =>
  typeof replicas === 'number' ? Array.from({ length: replicas }, (_, i) => `r${i}`) : replicas

export function cluster({
  replicas = 4,
  silent: quiet = [],
  properties = ['Agreement'],
  delayMs = [1, 1],
}: ClusterOptions = {}): Model {
  const whole = protocol()
  return makeModel(whole, {
    names: namesOf(replicas),
    params: { silent: [...quiet] },
    properties: whole.properties.filter(({ name }) => properties.includes(name)),
    options: { delayMs },
  })
}

export const start = (options: ClusterOptions = {}): ScriptedRun => byHand(cluster(options))

/** Only `node` is the answer's. */
export const alone = (node: string, replicas: number | readonly string[] = 4): ScriptedRun =>
  start({ replicas, silent: namesOf(replicas).filter((name) => name !== node) })

export const signatureOf = ({ model }: ScriptedRun, by: string, value: object): string =>
  model.signatures.sign(by, canonicalText(value as Json))

/** True if `by` has signed what this message says, without its type and signature. */
export function isSignedBy(run: ScriptedRun, by: string, body: object): boolean {
  const { view, seq, command, certificates, signature } = body as Partial<Certificate & Report>
  const value = certificates === undefined ? { view, seq, command } : { view, certificates }
  return run.model.signatures.verify(by, canonicalText(value as Json), String(signature))
}

/** `2=B`, in the view that is given. */
export function proposalOf(text: string, view = 0): Proposal {
  const at = text.indexOf('=')
  return { view, seq: Number(text.slice(0, at)), command: text.slice(at + 1) }
}

type Vote = 'prePrepare' | 'prepare' | 'commit'
type Details = { readonly view?: number; readonly signature?: string }

/** `from` sends this about a proposal, with its own signature or with another one that is given. It has not arrived yet. */
export function tell(
  run: ScriptedRun,
  to: string,
  from: string,
  type: Vote,
  text: string,
  { view = 0, signature }: Details = {},
): ScriptedRun {
  const proposal = proposalOf(text, view)
  const signed = type === 'commit' ? {} : { signature: signature ?? signatureOf(run, from, proposal) }
  return run.request(to, { type, ...proposal, ...signed }, from)
}

/** The same, and it arrives at once. */
export const say = (
  run: ScriptedRun,
  to: string,
  from: string,
  type: Vote,
  text: string,
  details: Details = {},
) => tell(run, to, from, type, text, details).deliver({ to, from, type })

/** Nothing reaches this replica any more, so that a search need not try when it does. */
export const deaf = (run: ScriptedRun, node: string): ScriptedRun =>
  run.take({
    kind: 'cut',
    links: run.model.assignment[node]!.peers.map((other) => `${other}>${node}`).sort(),
  })

/** The proof that these replicas have prepared a proposal. */
export function certificate(run: ScriptedRun, by: readonly string[], text: string, view = 0): Certificate {
  const proposal = proposalOf(text, view)
  return {
    ...proposal,
    signatures: by.map((name) => ({ by: name, signature: signatureOf(run, name, proposal) })),
  }
}

export function report(
  run: ScriptedRun,
  by: string,
  view: number,
  certificates: readonly Certificate[] = [],
): Report {
  return { by, view, certificates, signature: signatureOf(run, by, { view, certificates }) }
}

/** `from` wants another view. */
export function ask(run: ScriptedRun, to: string, told: Report): ScriptedRun {
  return run.receive(to, told.by, { type: 'viewChange', ...told } as unknown as Body)
}

/** `from` begins a view with these reports and proposals. The message has not arrived yet. */
export function beginView(
  run: ScriptedRun,
  to: string,
  from: string,
  view: number,
  changes: readonly Report[],
  texts: readonly string[],
  signature?: string,
): ScriptedRun {
  const proposals = texts.map((text) => {
    const proposal = proposalOf(text, view)
    return { ...proposal, signature: signature ?? signatureOf(run, from, proposal) }
  })
  return run.request(to, { type: 'newView', view, changes, proposals } as unknown as Body, from)
}

/** The same, and it arrives at once. */
export const newView = (...[run, to, from, ...rest]: Parameters<typeof beginView>): ScriptedRun =>
  beginView(run, to, from, ...rest).deliver({ to, from, type: 'newView' })

/** The commands that `node` has executed, in order, each once: `1=A 2=B`. */
export function executed(run: ScriptedRun, node: string): string {
  const texts = run.outputs
    .filter((one) => one.node === node && one.body.type === 'execute')
    .map(({ body }) => `${String(body['index'])}=${String(body['command'])}`)
  return [...new Set(texts)].join(' ')
}

/** What `node` has sent of this kind, each text once: `1=A`. */
export function said(run: ScriptedRun, node: string, type: string): readonly string[] {
  const texts = run.sent
    .filter(({ from, body }) => from === node && body.type === type)
    .map(({ body }) => `${String(body['seq'])}=${String(body['command'])}`)
  return [...new Set(texts)]
}
