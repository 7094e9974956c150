/** The `preview` command, which serves the website and reloads its pages when the course changes. */

import { t } from '../../../src/core/base/text/language.ts'
import { lessonFiles, slugOf } from '../../../src/lessons/format/course/courseFolder.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { lessonPageName } from '../../../src/lessons/format/pages/siteNames.ts'
import { findByName } from '../../course/findByName.ts'
import { type CliCommand, EXIT, interruptSignal } from '../command.ts'
import { numberOf } from '../options/numberOption.ts'
import { BUILDER_VARIABLE } from './builderMessages.ts'
import { BuilderProcess } from './builderProcess.ts'
import { CourseWatcher } from './courseWatcher.ts'
import { DEFAULT_PORT, listen, previewServer } from './previewServer.ts'

export const preview: CliCommand = {
  usage: 'preview [lesson]',
  says: 'serve the website on this computer, and reload its pages whenever you save a file of the course. Mistakes appear in the page',
  summary: 'serve the website, and reload it on every save',
  options: [
    ['--port <n>', `the port, or 0 for any free one (default: the first free one from ${DEFAULT_PORT})`],
  ],
  skipsProtocols: true,
  async run(io, [lesson], options) {
    if (process.env[BUILDER_VARIABLE] !== undefined) return (await import('./siteBuilder.ts')).serveRequests()
    const page = lesson === undefined ? '' : pageOf(lesson)
    const wanted = options['port'] === undefined ? null : numberOf(options, 'port', 0, 0, 65_535)
    const stop = interruptSignal(io)
    const watcher = new CourseWatcher()
    const builder = new BuilderProcess(watcher)
    const server = previewServer(watcher, builder, (line) => io.err(`${line}\n`))
    try {
      const address = `http://127.0.0.1:${await listen(server, wanted)}/${page}`
      io.out(`${t('Open {address} in a browser.', { address })}\n`)
      io.err(`${t('The page reloads when you save a file. Press Ctrl-C to stop.')}\n`)
      await new Promise((resolve) => stop.addEventListener('abort', resolve))
      return EXIT.good
    } finally {
      watcher.stop()
      server.close().closeAllConnections()
      await builder.stop()
    }
  },
}

/** Goes by the names of the files, so that it also finds a lesson that has a mistake. */
function pageOf(word: string): string {
  const names = lessonFiles(currentCourse()).files.map(({ file }) => ({
    id: slugOf(file),
    number: file.split('-')[0]!,
  }))
  return lessonPageName(findByName(names, word, 'lesson'))
}
