/** Tests `project run`, `chaos`, `bench` and `export` as their users do, with Redis's own clients. */
// @module-tag long
import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { withExercise } from '../../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'
import { RedisClient } from '../../../src/systems/runtime/redisClient.ts'
import { listen } from '../../../src/systems/runtime/standalone/network/listen.ts'
import { PROGRAM, Terminal } from '../../e2e/terminal.ts'
import { readText } from '../../house/source.ts'
import { scratch, until } from '../../systems/runtime/scratch.ts'
import { copyStore, SINGLE } from '../../systems/runtime/stores.ts'

// These tests start many processes. The limit only ends one that hangs.
vi.setConfig({ testTimeout: 180_000 })

function workspaceWith(store: 'reference' | 'single', files: { [path: string]: string } = {}): string {
  const workspace = scratch()
  const folder = join(workspace, 'project')
  if (store === 'single') copyStore('start', folder, { 'start.ts': SINGLE, ...files })
  else copyStore('raft', folder, { 'project.json': '{ "reference": true }', ...files })
  return workspace
}

function pass(workspace: string, id: string): void {
  new ProgressFile(workspace).record((progress) =>
    withExercise(progress, id, { passed: true, held: 2, checks: 2 }),
  )
}

const wordsFor = (workspace: string, ...words: string[]) => [
  PROGRAM,
  '--workspace',
  workspace,
  'project',
  ...words,
]

function project(workspace: string, ...words: string[]) {
  return spawnSync(process.execPath, wordsFor(workspace, ...words), { encoding: 'utf8', timeout: 170_000 })
}

/** Waits until a cluster that runs in the foreground is ready. */
async function watch(child: ChildProcess) {
  onTestFinished(() => void child.kill('SIGKILL'))
  const seen = { text: '' }
  for (const stream of [child.stdout!, child.stderr!])
    stream.on('data', (chunk) => {
      seen.text += chunk
    })
  const closed = once(child, 'close')
  await until(() => seen.text.includes('answers requests') || child.exitCode !== null)
  await until(() => seen.text.includes('Ready.') || child.exitCode !== null)
  expect(seen.text).toContain('Ready.')
  const servers = [...seen.text.matchAll(/(n\d) listens on port (\d+) \(pid (\d+)\)/g)]
    .map(([, name, port, pid]) => ({ name: name!, port: Number(port), pid: Number(pid) }))
    .sort((a, b) => a.port - b.port)
  return { child, seen, closed, servers, port: servers[0]!.port }
}

const run = (workspace: string, ...words: string[]) =>
  watch(spawn(process.execPath, wordsFor(workspace, 'run', '--port', '0', ...words)))

async function redis(program: 'cli' | 'benchmark', port: number, ...words: string[]): Promise<string> {
  const { stdout, stderr } = await promisify(execFile)(`redis-${program}`, ['-p', `${port}`, ...words])
  return (stdout + stderr).trim()
}

/** A zombie has ended too, although it can be signalled until something reaps it. */
function hasEnded({ pid }: { readonly pid: number }): boolean {
  return /^\s*(?:Z|$)/.test(spawnSync('ps', ['-o', 'stat=', '-p', `${pid}`], { encoding: 'utf8' }).stdout)
}

describe('project run', () => {
  test('counts every INCR once although the leader is killed, and keeps the count after a restart', {
    tags: 'ci',
  }, async () => {
    const workspace = workspaceWith('reference')
    const { child, seen, closed, servers } = await run(workspace)
    expect(seen.text).toContain('on 3 servers, because it is the reference store')
    expect(servers.map(({ port }) => port - servers[0]!.port)).toEqual([0, 1, 2])
    const leaderName = /(n\d) answers requests/.exec(seen.text)![1]
    const leader = servers.find(({ name }) => name === leaderName)!
    const { port } = servers.find((server) => server !== leader)!
    const counter = (at: number) => redis('cli', at, 'GET', 'counter')

    const counts: number[] = []
    const increment = async (times: number): Promise<void> => {
      const client = await RedisClient.connect(port)
      for (let i = 0; i < times; i++) {
        counts.push(Number(await client.call('INCR', 'counter')))
        // A reply triggers the kill, so the other clients are waiting for theirs at any speed.
        if (counts.length === 1000) process.kill(leader.pid, 'SIGKILL')
      }
      client.close()
    }
    await Promise.all(Array.from({ length: 50 }, () => increment(240)))
    expect(counts.toSorted((a, b) => a - b)).toEqual(Array.from({ length: 12_000 }, (_, i) => i + 1))
    expect(await counter(port)).toBe('12000')

    child.kill('SIGINT')
    expect(await closed).toEqual([130, null])
    expect(servers.every(hasEnded)).toBe(true)
    expect(await counter((await run(workspace)).port)).toBe('12000')
  })

  test('serves a first-stage store on one server, and refuses its data for three', async () => {
    const workspace = workspaceWith('single')
    const { child, seen, closed, port } = await run(workspace)
    expect(seen.text).toContain("on one server, because stage 3 hasn't passed yet")
    expect(await redis('cli', port, 'SET', '__proto__', 'é')).toBe('OK')
    expect(await redis('cli', port, '-3', 'GET', '__proto__')).toBe('é')
    const pipelined = await redis(
      'benchmark',
      port,
      '-t',
      'ping,set,get,incr',
      '-n',
      '200',
      '-P',
      '8',
      '-c',
      '5',
      '--csv',
    )
    expect(pipelined.split('\n')).toHaveLength(6)
    expect(project(workspace, 'run', '--port', '0').stderr).toContain('is already running a cluster')
    child.kill('SIGTERM')
    await closed

    pass(workspace, 'store-copies')
    const { status, stderr } = project(workspace, 'run', '--port', '0')
    expect([status, stderr]).toEqual([
      2,
      expect.stringMatching(/data of one server.*\n.*--fresh.*--servers 1/),
    ])
  })

  test('leaves nothing running after kill -9, not even a paused or a stuck server', async () => {
    const stuck = SINGLE.replace('del: onRequest', "del() { console.log('looping'); for (;;); }")
    const workspace = workspaceWith('single', { 'start.ts': stuck })
    const { child, seen, servers, port } = await run(workspace, '--servers', '3')
    void (await RedisClient.connect(port)).call('DEL', 'a').catch(() => {})
    await until(() => seen.text.includes('n1: looping'))
    process.kill(servers[1]!.pid, 'SIGSTOP')
    child.kill('SIGKILL')
    await until(() => servers.every(hasEnded))
    expect(await redis('cli', (await run(workspace, '--servers', '3')).port, 'PING')).toBe('PONG')
  })

  test('stops at a full disk without acknowledging, and loses nothing that it acknowledged', async () => {
    const workspace = workspaceWith('single')
    const words = [process.execPath, ...wordsFor(workspace, 'run', '--port', '0')]
    const { seen, closed, port } = await watch(
      spawn('sh', ['-c', 'ulimit -f 1000; exec "$@"', 'sh', ...words]),
    )
    const client = await RedisClient.connect(port)
    const value = 'x'.repeat(60_000)
    let acknowledged = 0
    while (await client.call('SET', `k${acknowledged}`, value).catch(() => null)) acknowledged++
    expect(await closed).toEqual([1, null])
    expect(seen.text).toMatch(/n1 stopped: the disk is full/)

    const again = await run(workspace)
    expect(again.seen.text).toContain('n1: discarded a torn write')
    expect(await redis('cli', again.port, 'GET', `k${acknowledged - 1}`)).toBe(value)
    expect(await redis('cli', again.port, 'GET', `k${acknowledged}`)).toBe('')
  })

  test.each([
    [{ 'start.ts': 'export const server = (' }, 'start.ts:1:24: Unexpected end of file'],
    [{ 'start.ts': 'export const other = 1' }, 'start.ts must export `server`'],
  ])('explains a store that cannot start', (files, message) => {
    const { status, stdout, stderr } = project(workspaceWith('single', files), 'run', '--port', '0')
    expect([status, stdout + stderr]).toEqual([1, expect.stringContaining(message)])
  })

  test('has a screen whose keys kill, restart, pause and partition the processes', async () => {
    const words = ['project', 'run', '--port', '0']
    const terminal = new Terminal({ columns: 80, rows: 24, words, workspace: workspaceWith('reference') })
    onTestFinished(() => terminal.close())
    const press = (key: string, shown: string | RegExp) => {
      terminal.type(key)
      return terminal.sees(shown, 50_000)
    }
    const pids = () => [...terminal.text().matchAll(/pid (\d+)/g)].map(([, pid]) => ({ pid: Number(pid) }))
    await terminal.sees(/follows n\d.*follows n\d/, 50_000)
    const [first] = pids()
    await press('x', 'n1 was killed')
    expect(hasEnded(first!)).toBe(true)
    await press('1', /n1 was killed.*n1 has started/s)
    await press('\rj\r', '‖ paused')
    await press('?/resume\r', 'n1 has resumed')
    await press('|', /╎.*◐ no answer/)
    await press('|', 'n1 has rejoined')
    await terminal.sees(/pid.*pid.*pid/)
    const running = pids()
    terminal.type('q')
    expect(await terminal.ended()).toBe(0)
    expect(running.every(hasEnded)).toBe(true)
  })
})

test('project chaos accepts the reference store', () => {
  const words = ['chaos', '--faults', '4', '--long-fault', '3', '--json']
  const { status, stdout } = project(workspaceWith('reference'), ...words)
  const { verdict, faults, operations, longestFaultMs } = JSON.parse(stdout)
  expect([status, verdict]).toEqual([0, { kind: 'held' }])
  expect(faults.map(({ action }: { action: string }) => action)).toEqual([
    'kill',
    'partition',
    'pause',
    'kill',
  ])
  expect(faults[3].servers).toContain(faults[3].restartedLast)
  expect(longestFaultMs).toBeGreaterThan(2900)
  expect(operations).toBeGreaterThan(0)
})

test('project chaos rejects servers that do not replicate', () => {
  const { status, stdout } = project(workspaceWith('single'), 'chaos', '--faults', '1', '--servers', '3')
  expect([status, stdout]).toEqual([1, expect.stringContaining("✗ Failed: the history isn't linearizable")])
})

test('project bench measures the store beside Redis and etcd', () => {
  const { status, stdout } = project(workspaceWith('single'), 'bench', '--seconds', '1')
  expect(status).toBe(0)
  expect(stdout).toMatch(
    /your store +redis-server +etcd\nservers +1 +1 +1\nwrites per second( +[1-9][\d,]*){3}\n/,
  )
  expect(stdout).toContain('it replicates')
})

test.each(['chaos', 'bench'])('project %s uses the port that it is given', async (action) => {
  const server = createServer()
  onTestFinished(() => void server.close())
  const port = await listen(server, 0)
  const { status, stderr } = project(workspaceWith('single'), action, '--port', `${port}`)
  expect([status, stderr]).toEqual([2, expect.stringContaining(`port ${port} is in use`)])
})

describe('project export', () => {
  test.each([
    ['typescript', 'start.ts', 'oneServer.ts'],
    ['python', 'store.py', 'oneServer.py'],
  ])('claims only the stages that this very code passed, in %s', (template, entry, design) => {
    const workspace = scratch()
    const claims = (): string[] => {
      const target = scratch()
      project(workspace, 'export', target)
      return readFileSync(join(target, 'README.md'), 'utf8')
        .match(/(?<=\. \| ).*(?= \|$)/gm)!
        .slice(0, 3)
    }
    project(workspace, 'init', '--template', template)
    const file = join(workspace, 'project', entry)
    const [starter, passing] = [readFileSync(file), readText(`test/project/designs/${design}`)]
    writeFileSync(file, passing)
    expect(project(workspace, 'check', '--stage', '2').status).toBe(0)
    writeFileSync(file, starter)
    expect(claims()).toEqual(['not checked', 'not checked', 'not checked'])
    writeFileSync(file, passing)
    writeFileSync(join(workspace, 'project', 'NOTES.md'), 'not code')
    expect(claims()).toEqual(['passed', 'passed', 'not checked'])
    expect(project(workspace).stdout).toMatch(/1 +A durable server +passed with stage 2/)
  })

  test('writes a repository that runs anywhere and names no path of this machine', async () => {
    const workspace = workspaceWith('reference', { 'parts/extra.ts': 'export enum Extra { One }' })
    appendFileSync(join(workspace, 'project', 'start.ts'), "export * from './parts/extra'\n")
    pass(workspace, 'store-durable')
    const [exported, moved] = [join(scratch(), 'my-store'), join(scratch(), 'clone')]
    expect(project(workspace, 'export', exported).status).toBe(0)
    renameSync(exported, moved)

    const files = readdirSync(moved, { recursive: true, encoding: 'utf8' })
      .filter((name) => statSync(join(moved, name)).isFile())
      .map((name) => [name, readFileSync(join(moved, name), 'utf8')] as const)
    const sourceMap = atob(/base64,(.*)/.exec(new Map(files).get('dist/store/store.mjs')!)![1]!)
    const telling = [...files, ['the source map', sourceMap]].filter(([, text]) =>
      [workspace, exported, packageRoot()].some((path) => text.includes(path)),
    )
    expect(telling.map(([name]) => name)).toEqual([])
    // A pass that doesn't name its code, as earlier releases stored it, says nothing about this code.
    expect(new Map(files).get('README.md')).toMatch(/\| 1\. .*\| not checked \|/)

    const [, ...start] = JSON.parse(new Map(files).get('package.json')!).scripts.start.split(' ')
    const words = [...start, '--port', '0']
    const { child, closed, servers, port } = await watch(spawn(process.execPath, words, { cwd: moved }))
    expect([servers.length, await redis('cli', port, 'INCR', 'n')]).toEqual([3, '1'])
    child.kill('SIGINT')
    expect(await closed).toEqual([0, null])

    appendFileSync(join(moved, 'store', 'start.ts'), '// changed\n')
    const stale = spawnSync(process.execPath, words, { cwd: moved, encoding: 'utf8', timeout: 50_000 })
    expect(stale.stderr).toContain('Run `npm install` first')
  })

  test('leaves a folder that is in use alone', () => {
    const folder = scratch()
    writeFileSync(join(folder, 'README.md'), 'mine')
    const { status, stderr } = project(workspaceWith('single'), 'export', folder)
    expect([status, stderr, readdirSync(folder)]).toEqual([
      2,
      expect.stringContaining("isn't empty"),
      ['README.md'],
    ])
  })
})

describe('a store in another language', () => {
  function workspaceIn(...words: string[]): string {
    const workspace = scratch()
    expect(project(workspace, 'init', '--template', ...words).status).toBe(0)
    return workspace
  }

  test('in Go survives chaos', () => {
    const { status, stdout, stderr } = project(workspaceIn('go', '--reference'), 'chaos', '--faults', '2')
    expect(status, stdout + stderr).toBe(0)
  })

  test('in Python is exported without a path of this machine, and answers redis-cli', async () => {
    const [workspace, target] = [workspaceIn('python', '--reference'), scratch()]
    expect(project(workspace, 'export', target).status).toBe(0)
    expect(spawnSync('grep', ['-rl', workspace, target], { encoding: 'utf8' }).stdout).toBe('')
    const { port } = await watch(
      spawn(process.execPath, ['runtime/start.mjs', '--port', '0'], { cwd: target }),
    )
    expect(await redis('cli', port, 'SET', 'é', 'ü')).toBe('OK')
    expect(await redis('cli', port + 1, '--raw', 'GET', 'é')).toBe('ü')
  })

  test.each([
    ['throws', 'self.data["missing"]', /on\.get threw at store\.py:\d+: KeyError/],
    ['hangs', 'import time; time.sleep(900)', /didn't answer within 5 s at store\.py:\d+/],
    ['exits', 'import os; os._exit(7)', /ended with exit code 7/],
    ['prints to standard output', 'import os; os.write(1, b"hi\\n")', /printed "hi" to standard output/],
  ])('stops its server with a reason if it %s', (_, code, reason) => {
    const workspace = workspaceIn('python')
    const file = join(workspace, 'project', 'store.py')
    writeFileSync(file, readFileSync(file, 'utf8').replace(/# .*run the request.*/, code))
    const { status, stdout, stderr } = project(workspace, 'run', '--port', '0')
    expect([status, stdout + stderr]).toEqual([1, expect.stringMatching(reason)])
  })
})
