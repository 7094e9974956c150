// isolated: the sandbox locks down the process
// @module-tag full
/** Compares Node's built-ins with those that an application sees. A new Node or SES fails here until it is classified. */
import { execFileSync } from 'node:child_process'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { checkText, summarize } from '../../core/app/checkText.ts'

const LANGUAGE: string[] = runInNewContext('Object.getOwnPropertyNames(globalThis)')

/** Maps the path of each function and accessor of the language's built-ins to its value. */
function listMembers(): Map<string, unknown> {
  const members = new Map<string, unknown>()
  const add = (path: string, owner: unknown): void => {
    if (Object(owner) !== owner) return
    for (const key of Reflect.ownKeys(owner as object)) {
      const { value, get } = Object.getOwnPropertyDescriptor(owner, key)!
      // SES turns some methods into accessors, so that an instance can still override them.
      const member = value ?? Reflect.get(get ?? {}, 'originalValue') ?? get
      members.set(`${path}.${String(key)}`, member)
      if (key === 'prototype') add(`${path}.prototype`, member)
    }
  }
  for (const name of LANGUAGE.filter((one) => !['globalThis', 'console'].includes(one)))
    add(name, Reflect.get(globalThis, name))
  add('TypedArray', Object.getPrototypeOf(Int8Array))
  return members
}

const BEFORE = listMembers()

const DIFFERENCES = {
  'behaves as before, which a test below shows':
    /^(?:String|Number|BigInt)\.prototype\.(?:localeCompare|toLocale\w+)$/,
  'is refused by name': /^Array\.fromAsync$|^RegExp\.(?:prototype\.compile|\$.|input|last\w+|\w+Context)$/,
  'is a copy without access to the clock, the host or eval':
    /^(?:Function|Symbol|Date|RegExp|Error|Iterator)\.prototype\.(?:constructor|Symbol\(Symbol\.toStringTag\))$/,
  'reveals the stack':
    /^Error\.(?:captureStackTrace|prepareStackTrace|stackTraceLimit)$|^Function\.prototype\.(?:arguments|caller)$/,
  'writes one bit pattern for every NaN': /^DataView\.prototype\.setFloat\d+$/,
}

/** Returns what an expression gives in a request, or the error that stops the check. */
async function evaluate(expression: string): Promise<unknown> {
  const [result] = await checkText(`checkApp('value', {
    requests: { ann: () => JSON.stringify(${expression}) },
    atEnd: { Shown: ({ ann }) => { console.log(ann); throw new Error(ann) } },
  })`)
  return result.verdict.isUnsupported
    ? 'refused'
    : JSON.parse(/threw Error\((.*)\)$/s.exec(summarize(result))![1]!)
}

test('the lockdown changes only the built-ins that are classified', async () => {
  await evaluate('1')
  const after = listMembers()
  const changed = [...BEFORE.keys()].filter((path) => !Object.is(BEFORE.get(path), after.get(path)))

  expect(changed.filter((path) => !Object.values(DIFFERENCES).some((one) => one.test(path)))).toEqual([])
  for (const pattern of Object.values(DIFFERENCES))
    expect(changed.some((path) => pattern.test(path))).toBe(true)
})

test("each of Node's globals has all of its functions, or is refused", async () => {
  const script = 'JSON.stringify(Object.getOwnPropertyNames(globalThis))'
  const globals: string[] = JSON.parse(
    execFileSync(process.execPath, ['--no-warnings', '--input-type=module'], {
      input: `console.log(${script})`,
      encoding: 'utf8',
    }),
  )
  const missing: string[] = []
  for (const name of globals.filter((one) => one !== 'undefined')) {
    const functions =
      LANGUAGE.includes(name) && !['globalThis', 'console'].includes(name) ? listFunctions(name) : []
    const probe = `[${name}.constructor && 0, ...${JSON.stringify(functions)}.filter((path) => typeof path.reduce((owner, key) => owner[key], ${name}) !== 'function')].slice(1)`
    const lacks = await evaluate(probe).catch(() => [['itself']])
    if (lacks !== 'refused') missing.push(...(lacks as string[][]).map((path) => [name, ...path].join('.')))
  }
  expect(missing.filter((path) => !DIFFERENCES['reveals the stack'].test(path))).toEqual([])
})

function listFunctions(name: string): string[][] {
  return [...BEFORE.keys()]
    .filter((path) => path.startsWith(`${name}.`) && !path.includes('Symbol('))
    .map((path) => path.split('.').slice(1))
    .filter((path) => {
      const owner = path.slice(0, -1).reduce((object, key) => object[key], Reflect.get(globalThis, name))
      return typeof BEFORE.get([name, ...path].join('.')) === 'function' && isMethod(owner, path.at(-1)!)
    })
}

function isMethod(owner: object, key: string): boolean {
  const { value, get } = Object.getOwnPropertyDescriptor(owner, key) ?? {}
  return typeof (value ?? Reflect.get(get ?? {}, 'originalValue')) === 'function'
}

const DATE = 'new Date(Date.UTC(2030, 6, 4, 15, 5))'

test.each([
  "['ann', 'Bob', 'a10', 'a2'].sort((a, b) => a.localeCompare(b))",
  "['a10', 'a2'].sort((a, b) => a.localeCompare(b, undefined, { numeric: true }))",
  "'Ann'.localeCompare('ann', 'en', { sensitivity: 'base' })",
  "[(1234.5).toLocaleString(), (1234.5).toLocaleString('de'), (1234n).toLocaleString(), [1234].toLocaleString()]",
  "['I'.toLocaleLowerCase('tr'), 'i'.toLocaleUpperCase()]",
  `['toString', 'toDateString', 'toTimeString', 'toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'].flatMap((name) => [${DATE}[name](), new Date(NaN)[name]()])`,
  `${DATE}.toLocaleDateString('sv', { timeZone: 'Pacific/Auckland' })`,
  "[RegExp.escape('a.b'), Error.isError(new TypeError('a')), Error.isError({})]",
])('%s is as in Node', async (expression) => {
  const inNode = execFileSync(process.execPath, ['-p', `JSON.stringify(${expression})`], {
    encoding: 'utf8',
    env: { LC_ALL: 'en_US.UTF-8', TZ: 'UTC' },
  })
  expect(await evaluate(expression)).toEqual(JSON.parse(inNode))
})

test.each([
  "/(a)/.test('a') && RegExp.$1",
  'Array.fromAsync([])',
  'new DisposableStack()',
  'process.hrtime()',
  'performance.timeOrigin',
  "crypto.randomBytes(4).toString('latin1')",
])('%s is refused', async (expression) => {
  expect(await evaluate(expression)).toBe('refused')
})
