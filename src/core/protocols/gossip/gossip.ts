/**
 * Anti-entropy, in which each site periodically picks a random partner, compares digests and exchanges the
 * rows that differ (Demers et al., Epidemic Algorithms for Replicated Database Maintenance, PODC 1987,
 * sections 1.3 and 2).
 */

import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { ownValue } from '../../base/ownValue.ts'
import { type Context, defineNode, type Message, type StateView } from '../../node/node.ts'
import type { NodePicture } from '../../node/picture.ts'
import type { Parameter, ProtocolDefinition } from '../../world/model.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { isLater, type Stamped } from '../convergence/lastWriterWins.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import { loadOf } from '../shared/load.ts'
import { gossipProperties } from './gossipProperties.ts'
import { twoKeys } from './gossipTolerances.ts'
import { updatesArrive } from './updatesArrive.ts'

/** Timestamped values by key. A null value is a death certificate, which marks the key as deleted. */
export type Rows = { readonly [key: string]: Stamped }

type Versions = { readonly [key: string]: Pick<Stamped, 'at' | 'by'> }

export interface GossipRules {
  /**
   * Returns the indexes of the sites that site `own` may contact. `where` holds the position of each site.
   */
  partners(own: number, where: readonly number[]): readonly number[]
  /** Returns true if the incoming row replaces the local one. */
  wins(theirs: Stamped, mine: Stamped): boolean
  /** Returns the row that a delete leaves behind, or null if the row is simply removed. */
  remains(certificate: Stamped): Stamped | null
  /** Returns true if the `collect` timer discards death certificates. */
  mayForget(): boolean
  /** Returns true if a site gossips periodically rather than only once. */
  again(): boolean
}

const rules: GossipRules = {
  partners: (own, where) => where.flatMap((_, i) => (i === own ? [] : i)),
  wins: isLater,
  remains: (certificate) => certificate,
  mayForget: () => false,
  again: () => true,
}

type Change =
  | { readonly type: 'put'; readonly key: string; readonly value: string }
  | { readonly type: 'delete'; readonly key: string }

type Request = Change | { readonly type: 'get'; readonly key: string }

type Exchange =
  /**
   * The sender's row versions. The receiver replies with any newer rows that it has. If `push` is set, the
   * receiver also requests its own missing or outdated rows.
   */
  | { readonly type: 'digest'; readonly versions: Versions; readonly push: boolean }
  /** Rows for the receiver, and the keys that the sender wants in return. */
  | { readonly type: 'rows'; readonly rows: Rows; readonly wants: readonly string[] }

type Config = {
  readonly way: string
  readonly gossipMs: number
  readonly collectMs: number
  readonly where: readonly number[]
  readonly sites: readonly string[]
}

interface Site {
  rows: Rows
  /** The IDs of the client requests that this site has applied, used for deduplication. */
  done: readonly string[]
}

const UNWRITTEN: Stamped = { value: null, at: 0, by: '' }

function site(rule: GossipRules) {
  const { persist, change, startExchange, digest, rows } = siteHandlers<Site>(rule)
  return defineNode<Site, Exchange | Request, Config>({
    start(ctx) {
      ctx.arm('gossip', ctx.config.gossipMs)
      if (rule.mayForget()) ctx.arm('collect', ctx.config.collectMs)
      return emitRows(loadSite(ctx), ctx)
    },
    on: {
      put(state, message, ctx) {
        change(state, message, message.body.value, ctx)
      },
      delete(state, message, ctx) {
        change(state, message, null, ctx)
      },
      get: ({ rows }, message, ctx) =>
        ctx.reply(message, { type: 'get_ok', value: ownValue(rows, message.body.key)?.value ?? null }),
      digest,
      rows,
    },
    timers: {
      /** Runs one round of anti-entropy with a random partner. */
      gossip(state, ctx) {
        const names = ctx.config.sites
        const where = names.map((_, i) => ctx.config.where[i] ?? i)
        const partners = rule.partners(names.indexOf(ctx.self), where)
        if (partners.length > 0) startExchange(state, names[ctx.pick(partners)]!, ctx.config.way, ctx)
        if (rule.again()) ctx.arm('gossip', ctx.config.gossipMs)
      },
      /** Garbage-collects the death certificates (tombstones), so deleted keys can be resurrected. */
      collect(state, ctx) {
        state.rows = Object.fromEntries(Object.entries(state.rows).filter(([, row]) => row.value !== null))
        persist(state, ctx)
        ctx.arm('collect', ctx.config.collectMs)
      },
    },
    view: siteView,
    picture: sitePicture,
  })
}

/** Returns the handlers that `gossip` and `rumor` share for updating, persisting and exchanging rows. */
export function siteHandlers<S extends Site>(rule: Pick<GossipRules, 'wins' | 'remains'>) {
  /** Makes the rows durable with an fsync. */
  const persist = (state: S, ctx: Context) => {
    ctx.disk.write('copy', { rows: state.rows, done: state.done })
    ctx.disk.sync()
    emitRows(state, ctx)
  }
  /** Stores each incoming row that has a newer timestamp than the local one (last writer wins). */
  const merge = (state: S, theirs: Rows, ctx: Context) => {
    const won = Object.entries(theirs).filter(([key, row]) =>
      rule.wins(row, ownValue(state.rows, key) ?? UNWRITTEN),
    )
    if (won.length === 0) return
    state.rows = { ...state.rows, ...Object.fromEntries(won) }
    persist(state, ctx)
  }
  return {
    persist,
    merge,
    /** Applies a client's write, or a delete if `value` is null. Returns the keys that changed. */
    change(state: S, message: Message<Change>, value: string | null, ctx: Context): readonly string[] {
      const { op, from, body } = message
      const { key } = body
      const id = op === null ? `${from}.0` : `${op.client}.${op.n}`
      // 1. Deduplicate the request by its ID.
      const isNew = !state.done.includes(id)
      if (isNew) {
        // 2. Timestamp the update. A delete leaves a death certificate.
        const row = { value, at: nextStamp(ownValue(state.rows, key) ?? UNWRITTEN, ctx), by: ctx.self }
        const left = value === null ? rule.remains(row) : row
        const others = Object.entries(state.rows).filter(([other]) => other !== key)
        state.rows = Object.fromEntries(left === null ? others : [...others, [key, left]])
        state.done = [...state.done, id].sort()
        // 3. Make the update durable.
        persist(state, ctx)
      }
      // 4. Reply without waiting for any other site.
      ctx.reply(message, { type: `${body.type}_ok` })
      return isNew ? [key] : []
    },
    /**
     * Starts an exchange. `way` is `push` (send local rows), `pull` (request newer rows) or `push-pull`
     * (both).
     */
    startExchange({ rows }: S, to: string, way: string, ctx: Context): void {
      if (way === 'push') {
        if (Object.keys(rows).length > 0) ctx.send(to, { type: 'rows', rows, wants: [] })
        return
      }
      const versions = Object.fromEntries(Object.entries(rows).map(([key, { at, by }]) => [key, { at, by }]))
      ctx.send(to, { type: 'digest', versions, push: way === 'push-pull' })
    },
    digest(state: S, { from, body }: Message<Extract<Exchange, { type: 'digest' }>>, ctx: Context): void {
      const theirs = (key: string): Stamped => ({ ...UNWRITTEN, ...ownValue(body.versions, key) })
      // 1. Find the local rows that are newer than the digest's versions.
      const newer = Object.entries(state.rows).filter(([key, row]) => rule.wins(row, theirs(key)))
      // 2. With push-pull, also find the keys for which the partner is ahead.
      const missing = Object.keys(body.versions).filter((key) =>
        rule.wins(theirs(key), ownValue(state.rows, key) ?? UNWRITTEN),
      )
      const wants = body.push ? missing : []
      // 3. Send the newer rows and request the missing ones.
      if (newer.length + wants.length > 0)
        ctx.send(from, { type: 'rows', rows: Object.fromEntries(newer), wants })
    },
    /** Merges the partner's rows, and sends back the rows that it requested. */
    rows(state: S, { from, body }: Message<Extract<Exchange, { type: 'rows' }>>, ctx: Context): void {
      merge(state, body.rows, ctx)
      const wanted = Object.entries(state.rows).filter(([key]) => body.wants.includes(key))
      if (wanted.length > 0) ctx.send(from, { type: 'rows', rows: Object.fromEntries(wanted), wants: [] })
    },
  }
}

/**
 * Returns the timestamp of an update that replaces `row`. With `stamps=clock` it is the local time in
 * microseconds, but always above the row's, so that a slow clock can't undo the update.
 */
function nextStamp(row: Stamped, ctx: Context): number {
  return Math.max(row.at + 1, ctx.config['stamps'] === 'clock' ? Math.round(ctx.now() * 1000) : 0)
}

export function loadSite(ctx: Context): Site {
  return ctx.disk.read<Site>('copy') ?? { rows: {}, done: [] }
}

/** Emits the live rows as a sorted list of `key=value` strings, and returns `state`. */
export function emitRows<S extends Site>(state: S, ctx: Context): S {
  // The convergence properties expect `heard`, the ids of the updates received. Sites don't track those.
  ctx.output({ type: 'holds', value: liveRows(state.rows), heard: [] })
  return state
}

export function siteView({ rows }: Site): StateView {
  return { holds: liveRows(rows) }
}

export function sitePicture({ rows }: Site): NodePicture {
  const records = Object.keys(rows)
    .sort()
    .map((key) => {
      const { value, at, by } = rows[key]!
      return { key, value: value === null ? null : String(value), version: { at, by } }
    })
  return { values: { holds: rowsText(rows) || null }, records }
}

function liveRows(rows: Rows): readonly string[] {
  return Object.keys(rows)
    .filter((key) => rows[key]!.value !== null)
    .sort()
    .map((key) => `${key}=${rows[key]!.value}`)
}

const formatList = (list: readonly string[]) => list.join(' ') || EMPTY_TEXT

/** Formats rows for a diagram, marking death certificates with a dagger. */
function rowsText(rows: Rows): string {
  return Object.keys(rows)
    .sort()
    .map((key) => (rows[key]!.value === null ? `${key} deleted` : `${key}=${rows[key]!.value}`))
    .join(' ')
}

/** Returns the definition fields that `gossip` and `rumor` share. */
export function sites(params: { readonly [name: string]: Parameter }) {
  return {
    params: {
      ...params,
      stamps: {
        default: 'counter',
        says: 'how updates are ordered: by a counter for each key, or by the clock (a search then needs ticks)',
      },
    },
    assign(names, given) {
      if (given['stamps'] !== 'counter' && given['stamps'] !== 'clock')
        throw new RangeError(`stamps is "counter" or "clock", not "${String(given['stamps'])}"`)
      return assignAlike('site', names, { ...given, sites: names })
    },
    label: labelBy({
      get: ({ key }) => ['get', formatValue(key)],
      delete: ({ key }) => ['delete', formatValue(key)],
      digest: ({ versions }) => ['digest', `of ${formatList(Object.keys(versions as Versions).sort())}`],
      rows({ rows, wants }) {
        const [updates, wanted] = [rowsText(rows as Rows), (wants as readonly string[]).join(' ')]
        return updates === '' && wanted !== ''
          ? ['wants', wanted]
          : ['update', updates || EMPTY_TEXT, wanted && `wants ${wanted}`]
      },
      rumor: ({ rows }) => ['rumor', rowsText(rows as Rows)],
      known: ({ keys }) => ['already known:', formatValue(keys)],
      holds: ({ value }) => `holds ${formatList(value as readonly string[])}`,
    }),
    properties: [...gossipProperties(), updatesArrive],
  } satisfies Partial<ProtocolDefinition>
}

export const gossip = defineProtocol({
  name: 'gossip',
  source:
    'Demers et al., Epidemic Algorithms for Replicated Database Maintenance, PODC 1987: anti-entropy and death certificates',
  says: 'each site periodically compares its replica with a random peer, and they exchange the differences',
  cluster: ['a', 'b', 'c'],
  rules,
  roles: (rule) => ({ site: site(rule) }),
  ...sites({
    way: {
      default: 'push-pull',
      says: 'whether a site sends its updates (push), requests updates (pull), or does both (push-pull)',
    },
    gossipMs: { default: 100, says: 'how often a site gossips' },
    collectMs: { default: 250, says: 'how often death certificates are removed, if a rule allows it' },
    where: {
      default: [],
      says: 'the position of each site on a line, for rules that ask which sites are near',
    },
  }),
  tolerates: [
    ...['push-pull', 'push', 'pull'].map((way) => ({ faults: BENIGN_FAULTS, params: { way } })),
    { faults: BENIGN_FAULTS, names: ['a', 'b', 'c', 'd', 'e'], params: { gossipMs: 200 } },
    { faults: BENIGN_FAULTS, params: { stamps: 'clock' } },
    twoKeys('delete'),
  ],
  requests: {
    put: { to: 'site', fields: { key: 'x', value: 'A' }, says: 'writes a value at this site' },
    delete: { to: 'site', fields: { key: 'x' }, says: 'deletes a key at this site' },
    get: { to: 'site', fields: { key: 'x' }, says: 'reads a value at this site' },
  },
  // Every written value is unique, so a value that reappears must have been resurrected.
  load: loadOf(8, (rng, i) =>
    rng.chance(0.3) ? { type: 'delete', key: 'x' } : { type: 'put', key: 'x', value: `v${i}` },
  ),
})
