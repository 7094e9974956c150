/** Supplies the scripts and fonts of the live website, and turns data into scripts that `loadBundle` can load. */

import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { currentLanguage, currentPhrases, type Locale } from '../../core/base/text/language.ts'
import { escapeJsonControls } from '../../core/draw/controlCharacters.ts'
import { kitFile } from '../../host/files/kitFile.ts'
import { packageRoot } from '../../host/files/packageRoot.ts'
import { temporaryFolder } from '../../host/files/temporaryFolder.ts'
import { TRANSLATED_DATA } from '../../lessons/format/pages/siteNames.ts'
import type { SiteFile } from './sitePage.ts'

/** The phrases that the scripts can show. */
const PHRASES = 'phrases.json'

/** The folder of the built files, if a read-only clone had to build them elsewhere. */
let elsewhere: string | null = null

const webFolder = (): string => elsewhere ?? fileURLToPath(kitFile('web/'))

/** Returns the built files by their path in the site. In a clone, it first builds those that are missing or stale. */
export function builtFiles(): ReadonlyMap<string, Buffer> {
  const builder = join(packageRoot(), 'cli', 'build', 'bundleWeb.mjs')
  try {
    if (existsSync(builder)) execFileSync(process.execPath, [builder], { stdio: 'pipe' })
  } catch (error) {
    if (!/\b(?:EACCES|EPERM|EROFS)\b/.test(String(error))) throw error
    const folder = temporaryFolder()
    execFileSync(process.execPath, [builder, folder], { stdio: 'pipe' })
    elsewhere = join(folder, 'web')
  }
  const names = readdirSync(webFolder())
    .filter((name) => name !== PHRASES)
    .sort()
  return new Map(names.map((name) => [`web/${name}`, readFileSync(join(webFolder(), name))]))
}

/** Wraps JSON data in a script, because a page opened from `file:` can load scripts but can't fetch data. */
export function dataScript(name: string, value: unknown): SiteFile {
  const json = escapeJsonControls(JSON.stringify(JSON.stringify(value)))
  return {
    name: `web/${name}.js`,
    text: `(self.splitbrain??={})[${JSON.stringify(name)}]=JSON.parse(${json})\n`,
  }
}

/** Returns the translations that the scripts need, without those of the terminal. Call `builtFiles` first. */
export function localeScript(): SiteFile {
  const used = new Set<string>(JSON.parse(readFileSync(join(webFolder(), PHRASES), 'utf8')))
  const phrases = Object.fromEntries(
    Object.entries(currentPhrases()).filter(([english]) => used.has(english)),
  )
  return dataScript('wording', { language: currentLanguage(), phrases } satisfies Locale)
}

/** Tells whether each language has its own version of a script. `loadBundle` looks for the others at the root. */
export function isTranslated({ name }: SiteFile): boolean {
  return TRANSLATED_DATA.test(name.replace(/^web\/|\.js$/g, ''))
}
