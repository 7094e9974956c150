/** Solves the problems about consistency and transactions from their pictures. */
import { ATOMIC_COMMIT_RULES } from './atomicCommitRules.ts'
import { orders, type PictureRules, rowsOf, subsets } from './pictureRule.ts'

function operationsIn(picture: string) {
  const rows = picture.split('\n')
  return rows.flatMap((row, from) => {
    const call = /┌ (read|write) ?(\w?)/.exec(row)
    if (call === null) return []
    const to = rows.findIndex((other, i) => i > from && other[call.index] === '└')
    return {
      client: call.index,
      from,
      to,
      isWrite: call[1] === 'write',
      value: call[2] || rows[to]![call.index + 2],
    }
  })
}

function isDisplayed(picture: string, post: string): boolean {
  const posts = [...picture.matchAll(/(\w+) +→ dan +post (\w), vector \[(.*)\]/g)].map(
    ([, author, text, vector]) => ({
      author: ['ann', 'bob', 'carl'].indexOf(author!),
      text,
      vector: vector!.split(' ').map(Number),
    }),
  )
  return posts
    .find(({ text }) => text === post)!
    .vector.every(
      (count, i) =>
        posts.filter(({ author, vector }) => author === i && vector[i]! <= count).length === count,
    )
}

function isReadable(picture: string, value: string): boolean {
  const [own, ...others] = [...picture.matchAll(/^s\d +(\S+) +(\d)(?: s(\d))?/gm)].map(
    ([, text, count, server = 0]) => ({
      text,
      version: 10 * Number(count) + Number(server),
    }),
  )
  return subsets(others, 2).some(
    (two) => [own!, ...two].sort((a, b) => b.version - a.version)[0]!.text === value,
  )
}

function hasLiveTag(picture: string, receiver: string): boolean {
  const removedColumn = picture.indexOf('removed tags')
  const rows = rowsOf(picture, new RegExp(`^(r1|${receiver})`))
  const added = rows.flatMap((row) => row.slice(0, removedColumn).match(/\w\.\d/g) ?? [])
  return added.some((tag) => rows.every((row) => !row.slice(removedColumn).includes(tag)))
}

function passesFence(picture: string, worker: string): boolean {
  const requests = rowsOf(picture, /'s \w+ request/)
  const own = requests.find((row) => row.includes(worker))!
  const earlier = own.includes('write') ? requests.slice(0, requests.indexOf(own)) : requests
  const tokenIn = (row: string) => Number(row.at(-1))
  return tokenIn(own) >= Math.max(Number(/so far is (\d)/.exec(picture)![1]), ...earlier.map(tokenIn))
}

function staysSuspect(picture: string, member: string): boolean {
  const reports = rowsOf(picture, /^. s[123]/).map((row) => {
    const incarnation = Number(new RegExp(`${member}=(\\d+)`).exec(row)?.[1] ?? 0)
    return { incarnation, isSuspect: row.indexOf(member) >= picture.indexOf('suspect') }
  })
  return reports.some(
    (one) => one.isSuspect && reports.every(({ incarnation }) => incarnation <= one.incarnation),
  )
}

function isAbortedBySsi(picture: string, client: string): boolean {
  const all = [...picture.matchAll(/(\w+) +(\d)-(\d) +(\d)/g)].map(([, name, low, high, key]) => ({
    name,
    key: Number(key),
    low: Number(low),
    high: Number(high),
  }))
  type Transaction = (typeof all)[number]
  const misses = (a: Transaction, b: Transaction) => a !== b && a.low <= b.key && b.key <= a.high
  const committed: Transaction[] = []
  for (const next of all) {
    const order = [...committed, next]
    const isDangerous = order.some((t3, i) => {
      const rest = order.slice(i)
      return rest.some((t2) => misses(t2, t3) && rest.some((t1) => misses(t1, t2)))
    })
    if (!isDangerous && committed.every(({ key }) => key !== next.key)) committed.push(next)
  }
  return committed.every(({ name }) => name !== client)
}

function isStable(picture: string, post: string): boolean {
  const stamp = Number(new RegExp(`\\b${post} t=(\\d)`).exec(picture)![1])
  const rows = rowsOf(picture, /^(ann|bob|carl) /)
  return rows.every((row) => [...row.matchAll(/t=(\d)/g)].some(([, heard]) => Number(heard) >= stamp))
}

function answersAtOnce(picture: string, shard: string): boolean {
  const [row] = rowsOf(picture, new RegExp(`^ *${shard} `))
  const pending = /(?:prepared at|with timestamp) (\d+) +(\d+)/.exec(row!)
  return pending === null || Number(pending[1]) > Number(pending[2])
}

export const CONSISTENCY_RULES: PictureRules = {
  ...ATOMIC_COMMIT_RULES,
  'arriving-posts': isDisplayed,
  'stable-posts': isStable,
  'next-read': isReadable,
  'after-the-merge': hasLiveTag,
  'three-holders': passesFence,
  'merged-reports': staysSuspect,
  'three-commits': isAbortedBySsi,
  'answered-at-once': answersAtOnce,
  'which-model': (picture, model) =>
    orders(operationsIn(picture)).some((order) =>
      order.every((one, i) => {
        const earlier = order.slice(0, i)
        const bound = earlier.filter(({ client }) => model === 'Linearizable' || client === one.client)
        const isExplained = one.isWrite || earlier.findLast(({ isWrite }) => isWrite)?.value === one.value
        return isExplained && bound.every(({ from }) => from < one.to)
      }),
    ),
}
