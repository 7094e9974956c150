/** The stages of the organization: demotions in turn, overlapping demotions, and a pause. */
import { checkApp, createPostgres, fakeApi, oneOf, ownService, type Postgres, sleep } from 'splitbrain/app'
import { demote, schema } from '../start.ts'

type Replies = Readonly<Record<string, unknown>>

const IDS: Readonly<Record<string, number>> = { ann: 11, bob: 12, eve: 13 }

const db = createPostgres(schema)

const ann = () => demote({ db }, 1, 11)
const bob = () => demote({ db }, 1, 12)
const eve = () => demote({ db }, 1, 13)

async function listIds(org: number, role: string): Promise<number[]> {
  const { rows } = await db.query('SELECT id FROM members WHERE org = $1 AND role = $2 ORDER BY id', [
    org,
    role,
  ])
  return rows.map((row) => Number(row.id))
}

/** Organization 1 has ann, bob and eve. Organization 2 has an owner of its own. */
function foundOrganizations(evesRole: 'owner' | 'member') {
  return {
    processes: 'many' as const,
    fastCalls: true,
    async setup() {
      await db.query('INSERT INTO orgs (id) VALUES (1), (2)')
      await db.query(
        `INSERT INTO members (id, org, role)
         VALUES (11, 1, 'owner'), (12, 1, 'owner'), (13, 1, $1), (21, 2, 'owner')`,
        [evesRole],
      )
    },
    always: {
      HasOwner: async () => (await listIds(1, 'owner')).length > 0,
    },
  }
}

/** These judge a run in which each request is named after the owner whom it demotes. */
const outcomes = {
  async HonestReplies(replies: Replies) {
    const owners = await listIds(1, 'owner')
    const members = await listIds(1, 'member')
    return Object.entries(replies).every(([name, reply]) =>
      reply === 'demoted'
        ? members.includes(IDS[name]!)
        : reply === 'last owner' && owners.includes(IDS[name]!),
    )
  },
  RefusesOnlyTheLast: async (replies: Replies) =>
    !Object.values(replies).includes('last owner') || (await listIds(1, 'owner')).length === 1,
}

const NeverThrows = (replies: Replies) => !Object.values(replies).some((reply) => reply instanceof Error)

const twoOwners = { ...foundOrganizations('member'), atEnd: { NeverThrows, ...outcomes } }
const threeOwners = { ...foundOrganizations('owner'), atEnd: { NeverThrows, ...outcomes } }

/** Makes the calls in turn. Each gets a new connection, so it waits forever for any lock that an earlier one left behind. */
async function callInTurn(...calls: (() => Promise<unknown>)[]): Promise<unknown[]> {
  const replies = []
  for (const call of calls) {
    replies.push(await call())
    await db.connect()
  }
  return replies
}

checkApp('three owners step down in turn', {
  ...threeOwners,
  requests: { admin: () => callInTurn(bob, ann, eve, eve) },
  atEnd: {
    NeverThrows,
    RefusesOnlyTheLast: ({ admin }) => !String(admin).split(',', 2).includes('last owner'),
    HonestReplies: async ({ admin }) =>
      String(admin) === 'demoted,demoted,last owner,last owner' &&
      `${await listIds(1, 'member')} ${await listIds(2, 'owner')}` === '11,12 21',
  },
})

checkApp('both owners step down at once', { ...twoOwners, requests: { ann, bob } })

checkApp('two of three owners step down at once', { ...threeOwners, requests: { ann, bob } })

checkApp('all three owners step down at once', { ...threeOwners, requests: { ann, bob, eve } })

const otherServer = ownService({ bob, eve, demote: (id: number) => demote({ db }, 1, id) })

// A sleep outlasts any other call, so a retry after a backoff would otherwise never meet a second conflict.
checkApp('another owner steps down during a retry', {
  ...threeOwners,
  requests: {
    async ann() {
      const waiting = [otherServer.bob, otherServer.eve]
      const rivals: Promise<unknown>[] = []
      const contestedDb: Postgres = {
        query: (query, values) => db.query(query, values),
        end: () => db.end(),
        connect() {
          const rival = waiting.shift()
          if (rival !== undefined) rivals.push(rival().catch(String))
          return db.connect()
        },
      }
      const reply = await demote({ db: contestedDb }, 1, 11)
      await Promise.all(rivals)
      return reply
    },
  },
  atEnd: { NeverThrows },
})

checkApp('one demotion overlaps two others in turn', {
  ...threeOwners,
  requests: { ann, others: async () => [await bob(), await eve()] },
  atEnd: { NeverThrows },
})

const withPause = { requests: { ann, bob }, faults: { pauses: 1 } }

checkApp('one of two owners stalls for up to a day', { ...twoOwners, ...withPause })

checkApp('one of three owners stalls for up to a day', { ...threeOwners, ...withPause })

checkApp('a server pauses while both owners step down', { ...twoOwners, ...withPause })

/** Organization 2 gets further owners, with the ids from 22 up to `lastId`. */
function enlargeSecond(lastId: number) {
  return {
    ...twoOwners,
    always: {
      HasOwner: async () => (await listIds(1, 'owner')).length * (await listIds(2, 'owner')).length > 0,
    },
    async setup() {
      await twoOwners.setup()
      const rows = Array.from({ length: lastId - 21 }, (_, i) => `(${22 + i}, 2, 'owner')`)
      await db.query(`INSERT INTO members (id, org, role) VALUES ${rows}`)
    },
  }
}

checkApp('owners of two organizations step down at once', {
  ...enlargeSecond(22),
  requests: { ann, zoe: () => demote({ db }, 2, 21) },
  atEnd: {
    NeverThrows,
    RefusesOnlyTheLast: ({ ann, zoe }) => ann === 'demoted' && zoe === 'demoted',
    HonestReplies: async () => `${await listIds(1, 'owner')} ${await listIds(2, 'owner')}` === '12 22',
  },
})

checkApp('both owners of another organization step down at once', {
  ...enlargeSecond(22),
  requests: { zoe: () => demote({ db }, 2, 21), max: () => demote({ db }, 2, 22) },
  atEnd: { NeverThrows, RefusesOnlyTheLast: ({ zoe, max }) => zoe === 'demoted' || max === 'demoted' },
})

/** One timer can't be longer than 24 days. */
async function waitTenYears(): Promise<void> {
  for (let days = 0; days < 3650; days += 24) await sleep(24 * 24 * 3_600_000)
}

checkApp('twelve owners step down over ten years', {
  ...enlargeSecond(32),
  requests: {
    async admin() {
      const replies = []
      for (let id = 32; id >= 21; id--) {
        if (id === 21) await waitTenYears()
        replies.push(await demote({ db }, 2, id))
      }
      return replies.indexOf('last owner')
    },
  },
  atEnd: {
    NeverThrows,
    RefusesOnlyTheLast: ({ admin }) => admin === 11 || admin === -1,
    HonestReplies: async ({ admin }) => admin === 11 && String(await listIds(2, 'owner')) === '21',
  },
})

const plan = fakeApi({
  /** Returns each owner who steps down, with the number of ann's statements that come first. */
  chooseRivals() {
    const first = oneOf(1, 2, 3, 4)
    return [
      { id: oneOf(12, 14), after: first },
      { id: 13, after: first + oneOf(1, 2, 3, 4, 5, 6) },
    ]
  },
})

/** Returns a pool that calls `interrupt` after each statement, whether or not it is part of a transaction. */
function interruptStatements(interrupt: () => Promise<void>): Postgres {
  return {
    query: (query, values) => db.query(query, values).finally(interrupt),
    end: () => db.end(),
    async connect() {
      const client = await db.connect()
      return {
        query: (query, values) => client.query(query, values).finally(interrupt),
        release: (isBroken) => client.release(isBroken),
      }
    },
  }
}

checkApp('two of four owners step down during a third demotion', {
  ...threeOwners,
  always: {},
  async setup() {
    await threeOwners.setup()
    await db.query(`INSERT INTO members (id, org, role) VALUES (14, 1, 'owner')`)
  },
  requests: {
    async ann() {
      const planned = await plan.chooseRivals()
      const rivals: Promise<unknown>[] = []
      let statements = 0
      const contestedDb = interruptStatements(async () => {
        statements++
        const rival = planned.find(({ after }) => after === statements)
        if (rival === undefined) return
        rivals.push(otherServer.demote(rival.id).catch(String))
        await sleep(1)
      })
      const reply = await demote({ db: contestedDb }, 1, 11)
      return [reply, ...(await Promise.all(rivals))]
    },
  },
  atEnd: {
    NeverThrows: ({ ann }) =>
      Array.isArray(ann) && ann.every((reply) => reply === 'demoted' || reply === 'last owner'),
    RefusesOnlyTheLast: ({ ann }) => !String(ann).includes('last owner'),
    HonestReplies: async ({ ann }) => (await listIds(1, 'member')).length === (ann as unknown[]).length,
  },
})

checkApp('the newest and the oldest of 130 owners step down', {
  ...enlargeSecond(150),
  always: {},
  requests: { admin: async () => [await demote({ db }, 2, 150), await demote({ db }, 2, 21)] },
  atEnd: {
    NeverThrows,
    RefusesOnlyTheLast: ({ admin }) => String(admin) === 'demoted,demoted',
    HonestReplies: async () => String(await listIds(2, 'member')) === '21,150',
  },
})

const LARGE_ID = 2_000_000_000

checkApp('ids are 0 or large, and most members are not owners', {
  ...twoOwners,
  always: {},
  async setup() {
    await db.query('INSERT INTO orgs (id) VALUES (0), ($1)', [LARGE_ID])
    // Members lie between the owners of one organization, and before those of the other.
    const members = Array.from({ length: 240 }, (_, i) => `(${100 + i}, ${i < 120 ? 0 : LARGE_ID}, 'member')`)
    await db.query(
      `INSERT INTO members (id, org, role) VALUES ${members},
       (0, 0, 'owner'), ($1, 0, 'owner'), (999, $1, 'owner'), (1000, $1, 'owner')`,
      [LARGE_ID],
    )
  },
  requests: {
    admin: async () => [
      await demote({ db }, 0, LARGE_ID),
      await demote({ db }, LARGE_ID, 999),
      await demote({ db }, 0, 0),
      await demote({ db }, LARGE_ID, 1000),
    ],
  },
  atEnd: {
    NeverThrows,
    HasOwner: async () => (await listIds(0, 'owner')).length * (await listIds(LARGE_ID, 'owner')).length > 0,
    RefusesOnlyTheLast: ({ admin }) => String(admin).startsWith('demoted,demoted'),
    HonestReplies: async ({ admin }) =>
      String(admin).endsWith('last owner,last owner') &&
      `${await listIds(0, 'owner')} ${await listIds(LARGE_ID, 'owner')}` === '0 1000',
  },
})
