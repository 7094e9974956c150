/** Lua scripts for the comparison with real Redis. */
import type { RandomStream } from '../../../../src/core/base/random.ts'

export const RELEASE_LOCK =
  "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end"

/** Each takes two keys and two values. */
export const SCRIPTS = [
  RELEASE_LOCK,
  "if redis.call('get', KEYS[1]) ~= ARGV[1] then return false end; return redis.call('pexpire', KEYS[1], 9000)",
  "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('SET', KEYS[1], ARGV[2], 'KEEPTTL') end",
  `local count = redis.call('incr', KEYS[1]) -- 限流
   if count == 1 or redis.call('ttl', KEYS[1]) == -1 then redis.call('expire', KEYS[1], 60) end
   return {count <= 2, redis.call('pttl', KEYS[1])}`,
  `local left = tonumber(redis.call('get', KEYS[1]) or '0')
   if left >= tonumber(ARGV[1]) then return {1, redis.call('decrby', KEYS[1], ARGV[1])}
   elseif left < 0 then return redis.error_reply('negative') end
   return {0, left / 2, false, nil, 3}`,
  `for _, key in ipairs(KEYS) do if redis.call('exists', key) == 1 then return {err = 'HELD by another'} end end
   for i = 1, #KEYS do redis.call('set', KEYS[i], ARGV[1] .. i, 'PX', 5000) end
   return redis.status_reply('LOCKED')`,
  `local reply = redis.pcall('incrby', KEYS[1], ARGV[1])
   if type(reply) == 'table' and ARGV[1] == ARGV[2] then return reply.err end
   return reply`,
  "redis.call('set', KEYS[1], ARGV[1]) return redis.call('lpush', KEYS[2], ARGV[2])",
  "return {redis.call('get', KEYS[1]) == nil, redis.call('set', KEYS[1], 1).ok, redis.call('set', KEYS[2], 2) == 'OK'}",
  "return {redis.call('hgetall', 'h'), #redis.call('lrange', 'l', 0, -1), redis.call('mget', KEYS[1], KEYS[2])}",
  `local seen, last = {}
   for i = 3, ARGV[1], -1 do
     local unset
     do local last = i seen[#seen + 1] = last end
     if i < 1 or unset then break end
     last = i unset = true
   end
   seen.name = 'ignored'
   return {seen, last}, 1`,
  `local bucket = redis.call('hmget', 'bucket', 'tokens', 'at')
   local tokens = math.min(3, (tonumber(bucket[1]) or 1) + math.max(0, #ARGV[1] / 10))
   if tokens >= 1 then tokens = tokens - 1 end
   redis.call('hmset', 'bucket', 'tokens', tokens, 'at', 1700000000123)
   return {math.floor(tokens), tostring(tokens), bucket}`,
]

const NUMBERS = '0 1 2 3 -7 0.1 2.5 1e-5 0x10 1e8 1e14 1700000000000.25 "10" "9" "1e2"'.split(' ')
const OTHERS = `nil|true|false|''|' 5 '|'é\\n\\65%'|[[x y]]|{}|{1,'a'}|ARGV[1]|ARGV[2]|KEYS`.split('|')
const OPERATORS = '+ - * / % .. == ~= < <= > >= and or'.split(' ')
const FORMS =
  `- E|not E|#E|(E)|(E)[E]|(E).err|{E, E}|tonumber(E)|tostring(E)|type(E)|math.floor(E)|math.ceil(E)|math.min(E, E)|math.max(E, E)`.split(
    '|',
  )

/** The script's result doesn't depend on the stored data. */
export function generateScript(random: RandomStream): string {
  const ending = random.choose([
    'return x',
    'return tostring(x)',
    "redis.call('set', 'result', x) return redis.call('getdel', 'result')",
  ])
  return `local x = ${generateExpression(random, 2)} ${ending}`
}

function generateExpression(random: RandomStream, depth: number): string {
  if (depth === 0 || random.chance(0.2)) return random.choose(random.chance(0.8) ? NUMBERS : OTHERS)
  const form = random.chance(0.6) ? `E ${random.choose(OPERATORS)} E` : random.choose(FORMS)
  return form.replace(/E/g, () => ` ${generateExpression(random, depth - 1)} `)
}
