/** Generates a random schedule of Redis commands for three connections. */
import { createRedisServer } from '../../../../src/core/app/redis/createRedisServer.ts'
import { Refusal } from '../../../../src/core/app/refusal.ts'
import { type RandomStream, randomStream } from '../../../../src/core/base/random.ts'
import { generateScript, SCRIPTS } from './scripts.ts'

export interface Move {
  readonly connection: number
  /** One command, or a whole transaction. */
  readonly commands: readonly string[][]
  /** Whether to wait afterwards until every short TTL has run out. */
  readonly awaitsExpiry?: boolean
}

/**
 * The commands by their usual key. K is a key, V a value, N a number, T a TTL, D a side of a list, O an option and
 * S a script.
 */
const FORMS = {
  a: `get K|mget K K|set K V|set K V NX|set K V px T nx|set K V XX GET|set K V NX GET|set K V EX T|set K V KEEPTTL
     |set K V O O|mset K V K V|setnx K V|setex K T V|psetex K T V|getset K V|getdel K|incr K|decr K|incrby K V
     |decrby K N${'|eval S 2 K K V V'.repeat(8)}`,
  h: `hget K V|hmget K V V|hgetall K|hgetall K|hexists K V|hlen K|hset K V V V V|hmset K V V|hsetnx K V V
     |hincrby K V N|hincrby K V V|hdel K V V`,
  l: 'lpush K V V|rpush K V V V|lpop K|rpop K|llen K|lrange K N N|lrem K N V|lmove K K D D|rpoplpush K K',
  s: 'sadd K V V|sadd K V|srem K V|sismember K V|scard K|smembers K',
}
const FOR_ANY_TYPE = `del K K|unlink K|exists K K|expire K T|expire K T NX|pexpire K T|pexpire K T|pexpire K T xx
  |persist K|ttl K|pttl K|ping|ping V`
const RARE = `unwatch|unwatch|unwatch|exec|discard|del|watch|get K K|mset K V K|hset K V V V|set K V EX|lmove K K UP D
  |eval S 3 K|eval S -1`
const KEYS = ['a', 'h', 'l', 's', '__proto__'] as const
const VALUES = ['2', '-1', '01', '1.5', '', 'x', 'y', '__proto__', 'é'.repeat(32), 'é'.repeat(33)]

export function generateMoves(seed: number): Move[] {
  const random = randomStream(seed, 'redis')
  // A run dwells on one type and three values, so that its commands meet.
  const types = ['a', 'a', 'h', 'l', 's'] as const
  const favorite = random.choose(types)
  const values = ['1', random.choose(VALUES), random.choose(VALUES)]

  function generateCommand(forms?: string): string[] {
    const type = random.chance(0.8) ? favorite : random.choose(types)
    const fillers: Record<string, readonly string[]> = {
      K: [...KEYS, ...Array(20).fill(type)],
      V: values,
      N: ['-9', '-2', '-1', '0', '1', '2', '9'],
      T: ['2', '3', '5', '5', '900', '1400', '1600', '90000', '0', '-1', '1.5'],
      D: ['LEFT', 'right'],
      O: ['NX', 'XX', 'GET', 'KEEPTTL', 'EX'],
      S: SCRIPTS,
    }
    const form = random.choose((forms ?? (random.chance(0.3) ? FOR_ANY_TYPE : FORMS[type])).split(/\s*\|/))
    return form.split(' ').map((word) => random.choose(fillers[word] ?? [word]))
  }

  const moves: Move[] = []
  const send = (connection: number, ...commands: string[][]) =>
    moves.push({ connection, commands, awaitsExpiry: random.chance(0.2) })
  while (moves.length < 40) {
    const connection = random.integer(0, 2)
    const other = (connection + 1) % 3
    const roll = random.integer(1, 20)
    if (roll <= 12) send(connection, generateCommand())
    else if (roll <= 14) send(connection, generateEval(random))
    else if (roll === 15) send(connection, generateCommand(RARE))
    else if (roll === 16) send(connection, generateCommand('watch K K'))
    else if (roll <= 19) {
      if (random.chance(0.3)) send(other, generateCommand('pexpire K 3'))
      send(connection, generateCommand('watch K'))
      send(random.choose([connection, other]), generateCommand())
      send(connection, ['multi'], generateCommand(), generateCommand(), ['exec'])
    } else {
      send(connection, ['multi'])
      send(connection, generateCommand('incr K|del K|get K|rpush K V'))
      send(other, generateCommand())
      send(connection, generateCommand('exec|exec|discard'))
    }
  }
  for (const read of ['mget a __proto__', 'hgetall h', 'lrange l 0 -1', 'smembers s', `pttl ${favorite}`])
    send(0, read.split(' '))
  return moves
}

/** Draws again if the script needs something that is refused, such as a division by zero. */
function generateEval(random: RandomStream): string[] {
  const command = ['eval', generateScript(random), '1', 'result', '4']
  const server = createRedisServer()
  try {
    server.ask(server.start(0), command, 0)
    return command
  } catch (error) {
    if (error instanceof Refusal && error.kind === 'unsupported') return generateEval(random)
    throw error
  }
}
