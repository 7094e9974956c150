/** Shows that every cell of every lesson, except the labs, has the same output in Node, Chromium and Firefox. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { pathToFileURL } from 'node:url'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { runAllCells } from '../../cli/course/kernels/newSession.ts'
import { readLessons } from '../../cli/course/readLessons.ts'
import { launchChromium } from '../e2e/launchChromium.ts'
import { resultsOf, writeKernelPage } from '../web/kernelPage.ts'

const { lessons } = readLessons()
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
let chromium: Browser

beforeAll(async () => {
  writeKernelPage(folder, lessons)
  chromium = await launchChromium()
})

afterAll(async () => {
  await chromium?.close()
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
})

for (const lesson of lessons)
  test(`${lesson.number}-${lesson.id}`, { timeout: 900_000 }, async () => {
    const expected = resultsOf(await runAllCells(lesson))
    expect(expected).not.toEqual([])
    expect.soft(JSON.parse(await inChromium(lesson.id)), 'Chromium').toEqual(expected)
    expect.soft(JSON.parse(await inFirefox(lesson.id)), 'Firefox').toEqual(expected)
  })

async function inChromium(lesson: string): Promise<string> {
  const page = await chromium.newPage()
  onTestFinished(() => page.close())
  await page.goto(pathToFileURL(join(folder, 'kernel.html')).href)
  return page.evaluate(`openLesson('${lesson}').then(() => runLesson())`)
}

/** Playwright can't drive a stock Firefox, so the page posts its results to the server that it came from. */
async function inFirefox(lesson: string): Promise<string> {
  const server = createServer(async (request, response) => {
    const [path = ''] = request.url!.split('?')
    if (path === '/results') server.emit('results', new URLSearchParams(await text(request)).get('results'))
    if (!/^(?:\/[\w-]+)+\.(?:js|html)$/.test(path)) return void response.writeHead(404).end()
    response.setHeader('content-type', path.endsWith('.js') ? 'text/javascript' : 'text/html')
    response.end(readFileSync(join(folder, path)))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  const profile = mkdtempSync(join(folder, 'profile-'))
  writeFileSync(join(profile, 'user.js'), preferences(port))
  const address = `http://127.0.0.1:${port}/kernel.html?report=${lesson}`
  const firefox = spawn(findFirefox(), ['--headless', '--no-remote', '--profile', profile, address], {
    stdio: 'ignore',
    // Some packages start Firefox from a script, so the whole process group has to be stopped.
    detached: true,
    env: { ...process.env, HOME: profile, MOZ_CRASHREPORTER_DISABLE: '1' },
  })
  const exited = once(firefox, 'exit')
  onTestFinished(async () => {
    if (process.platform === 'win32') firefox.kill()
    else if (firefox.exitCode === null && firefox.signalCode === null) process.kill(-firefox.pid!)
    await exited
    server.close().closeAllConnections()
  })
  const early = exited.then(([code]) => [JSON.stringify(`Firefox exited with ${code}`)])
  return (await Promise.race([once(server, 'results'), early]))[0]
}

/** Makes the test's server the proxy, so that Firefox's own background requests never leave this machine. */
function preferences(port: number): string {
  return Object.entries({
    'network.proxy.type': 1,
    'network.proxy.http': '127.0.0.1',
    'network.proxy.http_port': port,
    'network.proxy.ssl': '127.0.0.1',
    'network.proxy.ssl_port': port,
    'network.proxy.allow_bypass': false,
    'network.proxy.failover_direct': false,
    'network.dns.disabled': true,
    'network.trr.mode': 5,
    'network.captive-portal-service.enabled': false,
    'network.connectivity-service.enabled': false,
    'datareporting.policy.dataSubmissionEnabled': false,
    'datareporting.healthreport.uploadEnabled': false,
    'browser.aboutwelcome.enabled': false,
  })
    .map(([name, value]) => `user_pref(${JSON.stringify(name)}, ${JSON.stringify(value)});\n`)
    .join('')
}

function findFirefox(): string {
  const candidates = (process.env['PATH'] ?? '')
    .split(delimiter)
    .flatMap((path) => ['firefox', 'firefox-esr'].map((name) => join(path, name)))
  const found = process.env['FIREFOX'] || candidates.find(existsSync)
  if (found === undefined) throw new Error('install firefox, or set FIREFOX to the path of its executable')
  return found
}
