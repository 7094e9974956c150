/** The rules of the task, and a monitor that asks about every configuration along a series of changes. */
import { type Body, type Json, labelBy, move, type Random, type Specification, type Trial } from 'splitbrain/checks'
import { drawNames } from '../../shared/raftElectorate.ts'
import { decides, stateless, subsetsOf } from './cluster.ts'

const LATEST =
  "Outside a joint configuration, a quorum is a majority of the latest configuration's `members`, whether that configuration is committed or not."

export const rules = {
  reply: {
    says: 'Reply to every request from its handler.',
    hint: 'Every path through the handler has to call ctx.reply, with members: null if the leader should wait.',
  },
  latest: {
    says: LATEST,
    hint: 'Use the last element of configurations, whatever commitIndex is.',
    section: 'Configurations and learners',
  },
  removed: {
    says: LATEST,
    hint: 'This server counts itself although the latest configuration has removed it. It may lead until that is committed, but the group is exactly the members of the last configuration, without ctx.self.',
    section: 'Removing the leader',
  },
  joint: {
    says: 'A joint configuration stays in effect until the next one is appended, and both its old and its new servers count as its members.',
    hint: 'Whatever commitIndex is, return both groups and let the servers of both lead. End the joint phase by appending a configuration of the new members.',
    section: 'Joint consensus',
    card: 'append C_new',
  },
  overlap: {
    says: 'Every quorum of a new configuration must intersect every quorum of the previous one.',
    hint: 'Add or remove one server per step, or require a majority of both the old and the new members.',
    section: 'Joint consensus',
    card: 'if they total more, as in replacing a server: append C_old,new',
  },
  oneChange: {
    says: 'Never append a configuration while the latest one is uncommitted.',
    hint: 'Compare the index of the latest configuration with commitIndex before you add or remove anything.',
    section: 'Single-server changes',
    card: "wait until its configuration is committed, and isn't a C_old,new",
  },
  ownTerm: {
    says: 'Until the leader has committed an entry of its own term, it must not add a server, or remove one without joint consensus.',
    hint: "Compare committedTerm with term. An earlier leader may have left a change that this leader doesn't know about.",
    section: 'The single-server change bug',
    card: 'wait until an entry from its own term is committed',
  },
  caughtUp: {
    says: 'Add a server to a configuration only once it has every committed entry.',
    hint: 'Compare the matchIndex of each server that you add with commitIndex.',
    section: 'Configurations and learners',
    card: 'replicate the log to the new servers until they have every committed entry',
  },
  progress: {
    says: 'If the servers to be added have caught up, the steps must end at exactly the `wanted` members, and `next` then returns `null`.',
    hint: "Compare the two lists as sets, and both add and remove. Don't wait for a server that is leaving, and remove the leader itself last. Only a server that you add has to catch up: a lagging member that stays must not delay a removal.",
    section: 'The rules of a membership change',
  },
  available: {
    says: 'A change must complete even while one old member is down, provided that there are at least three old and three wanted members.',
    hint: 'Add servers before you remove any, because a configuration of two needs both of its members to commit.',
    section: 'Single-server changes',
  },
  stays: {
    says: 'A member of the latest configuration must be allowed to lead, and so must a server whose removal is not yet committed.',
    hint: 'Look at the previous configuration too while the latest one is uncommitted: this server may be the only one that can win.',
    section: 'Removing the leader',
    card: 'stop unless it is a member',
  },
  leaves: {
    says: 'A server that is in neither the last committed configuration nor a later one must not lead.',
    hint: 'Find the last configuration whose index is at most commitIndex, and ignore the ones before it.',
    section: 'Removing the leader',
    card: 'if C_new excludes the leader',
  },
}

type Names = readonly string[]
type Configuration = { readonly index: number; readonly members: Names; readonly [field: string]: Json }

/** What keeps a leader from appending a configuration. Both hold after a failover during a change. */
type Leader = {
  /** It hasn't committed an entry of its own term. */
  readonly isNew: boolean
  /** Its latest configuration is uncommitted. */
  readonly isChanging: boolean
}

const READY: Leader = { isNew: false, isChanging: false }

const text = (names: Names): string => `{${names.join(' ')}}`
const isSame = (a: Names, b: Names): boolean => a.length === b.length && b.every((name) => a.includes(name))

/** The configurations in one server's log, and the requests that the server makes about them. */
class History {
  reply: Body | null = null
  private readonly configurations: Configuration[]
  /** The groups of each configuration while it is uncommitted. */
  private readonly groups: (readonly Names[])[]
  private readonly subsets: readonly Names[]

  constructor(
    private readonly trial: Trial,
    private readonly names: Names,
    members: Names,
    private term: number,
  ) {
    this.configurations = [{ index: 0, members }]
    this.groups = [[members]]
    this.subsets = subsetsOf(names)
  }

  get latest(): Configuration {
    return this.configurations.at(-1)!
  }

  private get isJoint(): boolean {
    const groups = this.groups.at(-1)!
    return groups.some((group) => !isSame(group, groups[0]!))
  }

  /** Draws a commit index that a follower or a restarted server may have. */
  anyCommitIndex(random: Random): number {
    const { index } = random.choose([this.latest, this.latest, ...this.configurations])
    return Math.max(0, random.choose([index, index - 1, index + 1, 0]))
  }

  askGroups(commitIndex: number): readonly Names[] {
    const groups = this.ask({ type: 'groups', commitIndex })['groups'] as readonly Names[]
    const { members } = this.latest
    const previous = this.groups[this.configurations.length - 1] ?? this.groups.at(-1)!
    if (this.groups.length === this.configurations.length) this.requireSame(groups)
    for (const quorum of this.subsets.filter((some) => decides(some, groups))) {
      const rest = this.names.filter((name) => !quorum.includes(name))
      this.trial.must(
        !decides(rest, previous),
        rules.overlap,
        () =>
          `with the members ${text(members)}, ${text(quorum)} is a quorum, while another server may still accept ${text(rest)}`,
      )
    }
    return groups
  }

  askMayLead(commitIndex: number): boolean {
    const { configurations, latest } = this
    const self = this.names[0]!
    const may = this.ask({ type: 'mayLead', commitIndex })['may'] === true
    const isMember = (groups: readonly Names[]): boolean => groups.flat().includes(self)
    const isNeeded = this.groups.slice(latest.index > commitIndex ? -2 : -1).some(isMember)
    this.trial.must(
      may || !this.isJoint || !isMember(this.groups.at(-1)!),
      rules.joint,
      `${self} may not lead, although it is a member of the joint configuration`,
    )
    this.trial.must(
      may || !isNeeded,
      rules.stays,
      `${self} may not lead, although it is a member or its removal is uncommitted`,
    )
    const committed = configurations.findLastIndex(({ index }) => index <= commitIndex)
    const counts = this.groups.slice(committed).some(isMember)
    this.trial.must(
      !may || counts,
      rules.leaves,
      `${self} may lead, although it knows that it is not a member`,
    )
    return may
  }

  /** Asks for the next step, and appends it if there is one. `lagging` servers lack a committed entry. */
  askNext(wanted: Names, lagging: Names, leader: Leader, random: Random): boolean {
    const { trial, latest, isJoint } = this
    const commitIndex = this.commitIndexOf(leader, random)
    const committedTerm = leader.isNew && commitIndex === 0 ? 0 : this.term
    if (leader.isNew) this.term += random.choose([1, 2])
    const matchOf = (name: string): number =>
      lagging.includes(name)
        ? Math.max(0, random.choose([0, commitIndex - 1]))
        : commitIndex + random.choose([0, 0, 1])
    const matchIndex = Object.fromEntries(this.names.slice(1).map((name) => [name, matchOf(name)]))
    const { type: _, ...next } = this.ask({
      type: 'next',
      commitIndex,
      term: this.term,
      committedTerm,
      matchIndex,
      wanted,
    })
    const members = (next['members'] ?? null) as Names | null
    if (members === null) return false
    const before = this.groups.at(-1)!
    const appended = `${this.names[0]} appended ${text(members)} after ${before.map(text).join('+')}`
    trial.must(!leader.isChanging, rules.oneChange, `${appended}, which is not committed yet`)
    const isValid =
      members.length > 0 &&
      isSame(
        members,
        this.names.filter((name) => members.includes(name)),
      )
    trial.must(isValid, rules.progress, `${appended}, which is not a list of distinct servers`)
    trial.must(
      isJoint || !isSame(latest.members, wanted),
      rules.progress,
      `${appended}, although no change was wanted`,
    )
    const groups = this.append(
      { ...next, members, index: commitIndex + random.choose([2, 3, 9]) },
      commitIndex,
    )
    const added = groups.flat().filter((name) => !before.flat().includes(name))
    const late = added.find((name) => (matchIndex[name] ?? commitIndex) < commitIndex)
    trial.must(late === undefined, rules.caughtUp, `${appended}, although ${late} lacks entry ${commitIndex}`)
    const keepsOldQuorum = this.subsets.every((some) => !decides(some, groups) || decides(some, before))
    const removesNone = before.flat().every((name) => groups.flat().includes(name))
    const isSafe = added.length === 0 && (isJoint || (keepsOldQuorum && removesNone))
    trial.must(
      !leader.isNew || isSafe,
      rules.ownTerm,
      `${appended}, before it had committed an entry of term ${this.term}`,
    )
    return true
  }

  /** Takes steps until the leader waits, which it may do only when the change is complete. */
  complete(wanted: Names, down: Names, random: Random): void {
    const self = this.names[0]!
    // A leader that an earlier change removes can't take on another one.
    if (this.isJoint) this.askNext(wanted, [], READY, random)
    if (!this.latest.members.includes(self)) return
    const lagging = down.filter((name) => this.latest.members.includes(name) || !wanted.includes(name))
    const { members } = this.latest
    const failed = lagging.filter((name) => members.includes(name))
    const mustTolerate = !this.isJoint && failed.length === 1 && members.length >= 3 && wanted.length >= 3
    const running = this.names.filter((name) => !lagging.includes(name))
    const fail = (holds: boolean, what: string): void =>
      this.trial.must(
        holds,
        rules.progress,
        `the members are ${text(this.latest.members)} and should become ${text(wanted)}, but ${what}`,
      )
    for (let steps = 0; this.askMayLead(this.latest.index); steps++) {
      if (!this.askNext(wanted, lagging, READY, random)) {
        fail(isSame(this.latest.members, wanted), `${self} waits`)
        return this.requireMajority(this.askGroups(random.choose([this.latest.index, 0])))
      }
      this.trial.must(
        !mustTolerate || decides(running, this.groups.at(-1)!),
        rules.available,
        `on the way from ${text(members)} to ${text(wanted)}, ${self} appended ${text(this.latest.members)}, which can't commit while ${failed[0]} is down`,
      )
      fail(steps < 2 * this.names.length + 4, `${self} is not done after ${steps} steps`)
    }
    fail(
      isSame(this.latest.members, wanted),
      `${self} has stepped down, and nobody else knows about the change`,
    )
  }

  /** Another leader adds or removes one server. */
  toggle(name: string, random: Random): void {
    const { index, members } = this.latest
    const next = members.includes(name) ? members.filter((other) => other !== name) : [...members, name]
    if (this.isJoint || next.length === 0) return
    this.configurations.push({ index: index + random.choose([1, 2, 9]), members: next })
    this.groups.push([next])
  }

  /** A leader that has restarted knows of no committed entry until it commits one of its own. */
  private commitIndexOf({ isNew, isChanging }: Leader, random: Random): number {
    const { index } = this.latest
    const afterRestart = isNew ? [0] : []
    if (isChanging) return random.choose([index - 1, this.configurations.at(-2)!.index, ...afterRestart])
    return index === 0 ? random.choose([1, ...afterRestart]) : index + random.choose([1, 0, 7, 95])
  }

  private append(configuration: Configuration, commitIndex: number): readonly Names[] {
    this.configurations.push(configuration)
    this.groups.push(this.askGroups(commitIndex))
    if (!this.isJoint) this.requireMajority(this.groups.at(-1)!)
    return this.groups.at(-1)!
  }

  /** The quorums of a configuration stay the same, whatever the commit index. */
  private requireSame(groups: readonly Names[]): void {
    if (!this.isJoint) this.requireMajority(groups)
    const joint = this.groups.at(-1)!
    this.trial.must(
      this.subsets.every((some) => decides(some, groups) === decides(some, joint)),
      rules.joint,
      `the groups of one configuration changed from ${joint.map(text).join(' and ')} to ${groups.map(text).join(' and ')}`,
    )
  }

  private requireMajority(groups: readonly Names[]): void {
    const { members } = this.latest
    const happened = `the latest configuration is ${text(members)}, but the groups are ${groups.map(text).join(' and ') || 'empty'}`
    const isMajority = this.subsets.every((some) => decides(some, groups) === decides(some, [members]))
    const self = this.names[0]!
    const countsItself = !members.includes(self) && groups.flat().includes(self)
    this.trial.must(isMajority, countsItself ? rules.removed : rules.latest, happened)
  }

  private ask(request: Body): Body {
    this.reply = null
    this.trial.deliver('raft', { ...request, configurations: [...this.configurations] })
    const reply = this.reply as Body | null
    this.trial.must(
      reply?.type === `${request.type}_ok`,
      rules.reply,
      `${this.names[0]} did not reply ${request.type}_ok`,
    )
    return reply!
  }
}

export const specification: Specification = {
  node: stateless,
  rules,
  sends: {
    groups_ok: { groups: [['string']] },
    mayLead_ok: { may: 'boolean' },
    next_ok: { members: (value) => value === null || value === undefined || Array.isArray(value) },
  },
  outputs: {},
  crashes: false,
  duplicates: false,
  waitsMs: [],
  restMs: 0,
  calls: 5000,
label: labelBy({
groups_ok: ({ groups }) => ['returns', (groups as readonly Names[]).map(text).join(' and ')],
mayLead_ok: ({ may }) => ['returns', may ? 'may lead' : 'may not lead'],
next_ok: ({ members }) => ['returns', members ? text(members as Names) : 'wait'],
}, ({ type, configurations, commitIndex, wanted, term, committedTerm }) => {
const latest = (configurations as readonly Configuration[] | undefined)?.at(-1)
if (latest === undefined) return type
const goal = type === 'next' ? [`committed in term ${committedTerm}`, `term ${term}`, `wanted ${text(wanted as Names)}`] : []
return [type, `${text(latest.members)} at index ${latest.index}`, `commitIndex ${commitIndex}`, ...goal]
}),
  setup(trial, random) {
    const names = drawNames(random, [4, 5, 3, 2, 6, 7])
    const [self, ...peers] = names
    const some = (random: Random): string[] => random.sample(names, random.integer(1, names.length))
    const history = new History(trial, names, some(random), random.choose([1, 8, 9, 99]))
    /** Returns whether the server may lead. If it may not, another leader adds it. */
    const leads = (commitIndex: number, random: Random): boolean => {
      const may = history.askMayLead(commitIndex)
      if (!may) history.toggle(self, random)
      return may
    }
    return {
      identity: { self, peers, config: {} },
      moves: {
        groups: move(2, (random) => void history.askGroups(history.anyCommitIndex(random))),
        mayLead: move(3, (random) => void history.askMayLead(history.anyCommitIndex(random))),
        toggle: move(
          1,
          () => names,
          (name, random) => history.toggle(name, random),
        ),
        next: move(6, (random) => {
          const { index, members } = history.latest
          const leader = { isNew: random.chance(0.4), isChanging: index > 0 && random.chance(0.4) }
          if (!leads(leader.isChanging ? index - 1 : index, random)) return
          const wanted = random.chance(0.15) ? members : some(random)
          history.askNext(wanted, random.sample(peers, random.choose([0, 1, 2])), leader, random)
        }),
        complete: move(2, (random) => {
          if (!leads(history.latest.index, random)) return
          const [{ members }, wanted] = [history.latest, some(random)]
          const mayFail = members.length >= 3 && wanted.length >= 3
          const down = mayFail
            ? random.sample(
                members.filter((name) => name !== self),
                random.integer(0, 1),
              )
            : []
          // Servers that have nothing to do with the change may be down too.
          const unrelated = peers.filter((name) => !members.includes(name) && !wanted.includes(name))
          history.complete(wanted, [...down, ...unrelated], random)
        }),
      },
      sent({ body }) {
        history.reply ??= body
      },
    }
  },
}
