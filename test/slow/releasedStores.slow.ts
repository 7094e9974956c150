/** Tests that a copy of a released store still passes, and is recognized after the store has changed. */
import { basename, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { checkExercise } from '../../src/exercises/check/checker.ts'
import { storeEntry, TEMPLATES } from '../../src/exercises/format/programStore.ts'
import { isReleasedStoreFile, isReleasedStoreStarter } from '../../src/migrations/starters/releasedStores.ts'
import { matchReferences } from '../../src/teaching/grade/similarity/referenceCode.ts'
import { languageOfFile } from '../../src/teaching/grade/similarity/tokenize.ts'
import { RELEASES, releasedFiles, releasedText } from '../compatible/releases.ts'
import { shardOf } from '../content/parts.ts'
import { AnswerFolder } from '../exercises/answers.ts'
import { filesUnder, readText } from '../house/source.ts'
import { failures, stage } from '../project/stores.ts'

const FIRST_WITH_STORES = '55572a94'

test.each(['raft', 'paxos', 'python/raft', 'go/raft'])('the released versions of %s', (store) => {
  const copies = [...new Set([FIRST_WITH_STORES, ...RELEASES])]
    .map((release) =>
      releasedFiles(release, new RegExp(`^exercises/project/${store}/`)).map((path) => ({
        name: basename(path),
        text: releasedText(release, path),
      })),
    )
    .filter((files) => files.length > 0)
  expect(matchReferences(copies, stage(1), languageOfFile(copies[0]![0]!)!)).not.toContain(null)
})

test.each(RELEASES)("no unedited file of a store of %s is taken for the learner's work", (release) => {
  const current = new Set(filesUnder('exercises/project').map(readText))
  const isKnown = (text: string): boolean =>
    current.has(text) ||
    isReleasedStoreStarter(text) ||
    (['raft', 'paxos', 'python', 'go'] as const).some((store) => isReleasedStoreFile(store, text))
  const files = releasedFiles(release, /^exercises\/project\/(?:python\/|go\/)?(?:start|raft|paxos)\//)
  expect(files.filter((path) => !isKnown(releasedText(release, path)))).toEqual([])
})

const answers = new AnswerFolder()
afterAll(() => answers.remove())

/** Each finished store, with the stages that it passed when it was released. */
const FINISHED = RELEASES.slice(RELEASES.indexOf(FIRST_WITH_STORES)).flatMap((release) =>
  ['raft', 'paxos', 'python/raft', 'go/raft'].flatMap((store) => {
    const isSharded = releasedFiles(release, new RegExp(`^exercises/project/${store}/shards`)).length > 0
    return (isSharded ? [7, 8] : [7]).map((n) => ({ release, store, n }))
  }),
)

test.each(shardOf(FINISHED))(
  '$store of $release passes stage $n',
  { timeout: 3_600_000 },
  async ({ release, store, n }) => {
    const folder = `${release}/${store}`
    for (const part of [store.replace(/\w+$/, 'start'), store])
      for (const path of releasedFiles(release, new RegExp(`^exercises/project/${part}/`)))
        answers.write(`${folder}/${basename(path)}`, releasedText(release, path))
    const template = TEMPLATES[store.split('/')[0]]
    if (template)
      answers.write(
        `${folder}/project.json`,
        JSON.stringify({ program: template.program, build: template.build }),
      )
    const entry = storeEntry(join(answers.folder, folder))
    expect(failures(await checkExercise(stage(n), entry, { types: false }))).toEqual([])
  },
)
