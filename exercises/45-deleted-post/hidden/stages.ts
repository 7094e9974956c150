/** The stages of the importer. They judge only what the website's query returns. */
import { checkApp, createPostgres, createRedis, fakeApi, sleep } from 'splitbrain/app'
import { createPost, deletePost, schema } from '../start.ts'

type Replies = Readonly<Record<string, unknown>>

const db = createPostgres(schema)
const redis = createRedis()
const media = fakeApi({ download: (uri: string) => `photo ${uri}` })

/** Sends a call again if it throws: at once, and then every hour, for five attempts in all. */
async function resend<Reply>(call: () => Promise<Reply>): Promise<Reply> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await call()
    } catch (error) {
      if (attempt === 5) throw error
      if (attempt > 1) await sleep(3_600_000)
    }
  }
}

async function sendCreate(uri: string): Promise<'done'> {
  await resend(() => createPost({ db, redis, media }, uri))
  return 'done'
}

async function sendDelete(uri: string): Promise<'done'> {
  await resend(() => deletePost({ db, redis }, uri))
  return 'done'
}

const create = () => sendCreate('a')
const remove = () => sendDelete('a')

async function listShown(): Promise<string[]> {
  const { rows } = await db.query('SELECT uri, body FROM posts WHERE body IS NOT NULL ORDER BY uri')
  return rows.map((row) => `${row.uri}: ${row.body}`)
}

const Completes = (replies: Replies) => Object.values(replies).every((reply) => reply === 'done')

const importer = { processes: 'many' as const, fastCalls: true }

/** Returns the options of a stage that must end up showing these posts, and has deleted any other. */
function endWith(...uris: string[]) {
  const posts = uris.map((uri) => `${uri}: photo ${uri}`)
  return {
    ...importer,
    atEnd: {
      Completes,
      StaysDeleted: async () => (await listShown()).every((post) => uris.includes(post.split(':')[0]!)),
      ShownOnce: async () => String(await listShown()) === String(posts),
    },
  }
}

/** The request `delete` deletes post a. */
const deletion = {
  ...importer,
  always: {
    StaysDeleted: async (replies: Replies) =>
      replies['delete'] !== 'done' || !(await listShown()).some((post) => post.startsWith('a:')),
  },
  atEnd: { Completes },
}

checkApp('a post is created twice', {
  ...endWith('a'),
  requests: { create },
  afterwards: { requests: { again: create } },
})

checkApp('one of two posts is deleted, and created again', {
  ...deletion,
  atEnd: { Completes, ShownOnce: endWith('b').atEnd.ShownOnce },
  async setup() {
    await create()
    await sendCreate('b')
  },
  requests: { delete: remove },
  afterwards: { requests: { create } },
})

checkApp('a post is deleted twice before it arrives', {
  ...deletion,
  setup: remove,
  requests: { delete: remove },
  afterwards: { requests: { create } },
})

/** Makes the calls in turn. Each gets a new connection, so it waits forever for any lock that an earlier one left behind. */
async function callInTurn(...calls: (() => Promise<unknown>)[]): Promise<unknown[]> {
  const replies = []
  for (const call of calls) {
    replies.push(await call())
    await db.connect()
  }
  return replies
}

checkApp('every event is followed by another', {
  ...endWith(),
  requests: { sender: async () => (await callInTurn(create, create, remove, remove, create, remove)).at(-1) },
})

/** One timer can't be longer than 24 days. */
async function waitTenYears(): Promise<void> {
  for (let days = 0; days < 3650; days += 24) await sleep(24 * 24 * 3_600_000)
}

checkApp('posts arrive again after ten years and 60 others', {
  ...endWith('aa', 'c'),
  async setup() {
    await remove()
    await sendCreate('b')
    await sendDelete('b')
    await sendCreate('aa')
    for (let count = 1; count < 60; count++) await sendDelete(`a${count}`)
  },
  requests: {
    async sender() {
      await waitTenYears()
      await sendDelete('A')
      for (const uri of ['c', 'a', 'b']) await sendCreate(uri)
      return 'done'
    },
  },
})

checkApp('a post is repeated and deleted after ten years', {
  ...endWith('b'),
  setup: () => callInTurn(create, () => sendCreate('b')),
  requests: {
    async sender() {
      await waitTenYears()
      await sendCreate('b')
      return remove()
    },
  },
})

const race = { ...deletion, requests: { create, delete: remove } }

checkApp('a deletion overlaps the creation', race)

checkApp('a deletion overlaps a repeated creation', { ...race, setup: create })

checkApp('two creations overlap', { ...endWith('a'), requests: { create, again: create } })

checkApp('a server pauses while a deletion overlaps the creation', { ...race, faults: { pauses: 1 } })

checkApp('a server pauses while a deletion overlaps a repeated creation', {
  ...race,
  setup: create,
  faults: { pauses: 1 },
})

const oneCrash = { faults: { crashes: 1 }, clientRetries: 1 }

checkApp('a creation crashes', { ...endWith('a'), ...oneCrash, requests: { create } })

checkApp('a deletion crashes', {
  ...deletion,
  ...oneCrash,
  setup: create,
  requests: { delete: remove },
  afterwards: { requests: { create } },
})

checkApp('a creation crashes after the deletion', {
  ...importer,
  ...oneCrash,
  setup: remove,
  requests: { create },
  always: { StaysDeleted: async () => (await listShown()).length === 0 },
  atEnd: { Completes },
})

checkApp('a server crashes while a deletion overlaps the creation', { ...race, ...oneCrash })

checkApp('two deletions overlap', {
  ...deletion,
  setup: create,
  requests: { delete: remove, again: remove },
  afterwards: { requests: { create } },
})

checkApp('a creation overlaps the deletion of another post', {
  ...endWith('b'),
  setup: create,
  requests: { create: () => sendCreate('b'), delete: remove },
})

checkApp('a deletion crashes before its post arrives', {
  ...deletion,
  ...oneCrash,
  requests: { delete: remove },
  afterwards: { requests: { create } },
})

const onePause = { faults: { pauses: 1 } }

checkApp('a creation stalls for up to a day before a deletion', { ...race, ...onePause })

checkApp('a deletion stalls for up to a day before a creation', {
  ...deletion,
  ...onePause,
  requests: { delete: remove, create },
})

checkApp('a creation stalls for up to a day before its duplicate', {
  ...endWith('a'),
  ...onePause,
  requests: { create, again: create },
})

checkApp('a deletion stalls for up to a day before its duplicate', {
  ...deletion,
  ...onePause,
  setup: create,
  // The duplicate is the call whose return the invariant watches.
  requests: { first: remove, delete: remove },
})

checkApp('a server pauses while other posts come and go', {
  ...endWith('a', 'b'),
  ...onePause,
  requests: { create, others: () => sendCreate('b').then(() => sendDelete('c')) },
})

checkApp('a server crashes while two creations overlap', {
  ...endWith('a'),
  ...oneCrash,
  requests: { create, again: create },
})

/** Returns keys that collide with `key` or each other once trimmed, normalized, shortened or read as URLs. */
function listVariants(key: string): string[] {
  // Exceeds 4,096 characters, and yet two such keys fit in one simulated value.
  const padding = '-'.repeat(4200)
  const endings = [' ', '#1', '?1', '/', '\u00e9', 'e\u0301', `${padding}1`, `${padding}2`]
  return [key.toUpperCase(), ...endings.map((ending) => key + ending)]
}

/** Returns every second variant, so that each kind can be deleted for one key, and kept for another. */
const alternate = (key: string, start: number) => listVariants(key).filter((_, i) => i % 2 === start)

const DELETED_URIS = ['/p/aB', '/p/c_', '/p/1', '/q', '/r', ...alternate('/q', 0), ...alternate('/r', 1)]
const KEPT_URIS = [
  '/p/Ab',
  '/p/ab',
  '/p/a',
  '/p/cd',
  '/p/01',
  "/p/it's",
  ...alternate('/q', 1),
  ...alternate('/r', 0),
]

checkApp('posts have similar uris', {
  ...endWith(),
  requests: {
    async sender() {
      for (const uri of DELETED_URIS) await sendDelete(uri)
      for (const uri of [...KEPT_URIS, ...DELETED_URIS]) await sendCreate(uri)
      for (const uri of DELETED_URIS) await sendDelete(uri)
      return 'done'
    },
  },
  atEnd: {
    Completes,
    StaysDeleted: async () => !(await listShown()).some((post) => DELETED_URIS.includes(post.split(':')[0]!)),
    ShownOnce: async () =>
      String((await listShown()).sort()) === String(KEPT_URIS.map((uri) => `${uri}: photo ${uri}`).sort()),
  },
})

const blankMedia = fakeApi({ download: (_uri: string) => '' })

checkApp('three posts have empty bodies', {
  ...importer,
  requests: {
    async sender() {
      for (const uri of ['a', 'b', 'c', 'b'])
        await resend(() => createPost({ db, redis, media: blankMedia }, uri))
      return remove()
    },
  },
  atEnd: {
    Completes,
    StaysDeleted: async () => !(await listShown()).includes('a: '),
    ShownOnce: async () => String(await listShown()) === 'b: ,c: ',
  },
})

const NEW_URIS = Array.from({ length: 57 }, (_, i) => `n${10 + i}`)

checkApp('events are repeated after a refusal and 60 other posts', {
  ...endWith('b', ...NEW_URIS),
  async setup() {
    await callInTurn(remove, create, remove)
    for (const uri of ['b', 'c', ...NEW_URIS]) await sendCreate(uri)
    await sendDelete('d')
  },
  requests: { create, again: () => sendCreate('b'), delete: () => sendDelete('c') },
})

checkApp('the creations of two posts overlap', {
  ...endWith('a', 'b'),
  requests: { create, other: () => sendCreate('b') },
})

checkApp('the deletions of two posts overlap', {
  ...endWith(),
  setup: create,
  requests: { delete: remove, other: () => sendDelete('b') },
  afterwards: { requests: { sender: async () => (await callInTurn(create, () => sendCreate('b'))).at(-1) } },
})
