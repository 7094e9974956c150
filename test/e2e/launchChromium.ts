/** Starts the Chromium that is installed on this machine. */
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { type Browser, chromium } from 'playwright-core'

export function launchChromium(flags: readonly string[] = []): Promise<Browser> {
  return chromium.launch({
    executablePath: findChromium(),
    args: [
      '--disable-gpu',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      ...flags,
    ],
  })
}

/** The headless shell comes first, because the full browser builds a window for every test. */
const PROGRAMS = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome']

function findChromium(): string {
  const folders = (process.env['PATH'] ?? '').split(delimiter)
  const candidates = PROGRAMS.flatMap((name) => folders.map((folder) => join(folder, name)))
  const found = process.env['CHROMIUM'] || candidates.find(existsSync)
  if (found === undefined) throw new Error('install chromium, or set CHROMIUM to the path of its executable')
  return found
}
