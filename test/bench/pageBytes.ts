/** The bytes that a lesson's page requests before a click. `SITES=OLD:NEW` names two sites that are already exported. */

import { readdirSync, statSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import process from 'node:process'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { sum } from '../../src/core/base/collections.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { launchChromium } from '../e2e/launchChromium.ts'
import { releaseRoot } from './besideRelease.ts'
import { exportSeconds, siteOf } from './exportSite.ts'
import { type Figures, quantile } from './measure.ts'

function exported(root: string): string {
  exportSeconds(root)
  return siteOf(root)
}

/** Returns a function for the median lesson's kilobytes in the files whose names match. */
async function weigh(site: string): Promise<(names: RegExp) => number> {
  const browser = await launchChromium()
  const lessons: string[][] = []
  try {
    for (const name of readdirSync(site).filter((one) => /^\d+-[^.]*\.html$/.test(one))) {
      const page = await browser.newPage()
      const urls = new Set<string>()
      page.on('request', (request) => urls.add(request.url()))
      await page.goto(pathToFileURL(join(site, name)).href, { waitUntil: 'networkidle', timeout: 120_000 })
      await page.locator('.storage-warning').waitFor({ state: 'attached' })
      await page.close()
      lessons.push([...urls].filter((url) => url.startsWith('file:')).map((url) => fileURLToPath(url)))
    }
  } finally {
    await browser.close()
  }
  return (names) =>
    quantile(
      lessons.map((files) => sum(files.map((file) => (names.test(file) ? statSync(file).size / 1000 : 0)))),
      0.5,
    )
}

export const pageByteRows = {
  'page bytes of the median lesson beside the release': async (): Promise<Figures> => {
    const sites = process.env['SITES']?.split(delimiter) ?? [releaseRoot(), packageRoot()].map(exported)
    const [before, now] = [await weigh(sites[0]!), await weigh(sites[1]!)]
    const [html, loaded, styled] = [/\.html$/, /\.(?:html|js)$/, /\.(?:html|js|css)$/]
    return {
      'HTML: kB': now(html),
      [`1.5.0: HTML: kB`]: before(html),
      'HTML, script and data: kB': now(loaded),
      [`1.5.0: HTML, script and data: kB`]: before(loaded),
      "times the release's [<= 0.5]": now(loaded) / before(loaded),
      'the same with the stylesheet': now(styled) / before(styled),
    }
  },
}
