/** Lists the source files whose text a learner sees in a run, grouped into the catalogs in `runs`. */
import type { Extraction } from '../../../src/lessons/translate/templatesIn.ts'
import { EXTRA_TEMPLATES } from './extraTemplates.ts'

export interface TemplateSource extends Extraction {
  readonly name: `${string}/${string}`
  /** Files and folders, relative to the course. */
  readonly paths: readonly string[]
  readonly except?: RegExp
  /** Further entries, which extraction can't find. */
  readonly labels?: readonly string[]
}

/** The prompt shows a `RangeError` as a mistake in the command. */
const AT_PROMPT = {
  internalErrors: ['Error', 'TypeError'],
  skipped: [
    'usage',
    'example',
    'exampleSetup',
    'EXAMPLE_ROWS',
    'EXAMPLE_EXPERIMENT',
    'SVG_STYLE',
    'FILE_STYLE',
    'MARKERS',
    'DIAGRAM_STYLE',
    'plural',
    'details',
    'manualEntries',
    'manualExample',
  ],
}

export const OWN_PROTOCOLS: TemplateSource = {
  ...AT_PROMPT,
  name: 'runs/protocols',
  paths: ['protocols'],
  hasSummaries: true,
}

export function runSources(families: readonly string[]): readonly TemplateSource[] {
  const inCore = (...paths: readonly string[]): string[] => paths.map((path) => `src/core/${path}`)
  const others: readonly TemplateSource[] = [
    {
      name: 'runs/views',
      paths: [
        ...inCore(
          'base/app/wordDuration.ts',
          'base/emptyText.ts',
          'base/views/liveView.ts',
          'base/text/text.ts',
          'base/verdict.ts',
          'draw',
          'ideas',
        ),
        'cli/lines/trace',
        'cli/course/walk.ts',
      ],
      except: /mermaid|parseDrawing|dataset/,
      labels: EXTRA_TEMPLATES,
    },
    {
      name: 'runs/engine',
      paths: inCore('base/canonical.ts', 'node', 'world', 'run'),
      except: /inspect|hunt|world.short/,
    },
    // A learner's handler or protocol fails with these errors.
    {
      name: 'runs/handlers',
      paths: [
        ...inCore('node', 'world/short'),
        'src/host/sandbox/guestContext.ts',
        'src/host/protocolLoader/addCourseProtocols.ts',
      ],
      internalErrors: [],
    },
    { name: 'runs/invariants', paths: inCore('run/inspect', 'run/hunt'), internalErrors: ['Error'] },
    { name: 'runs/histories', paths: inCore('history'), except: /foreign(?!.initialValue)/ },
    {
      name: 'runs/prompt',
      paths: [
        ...inCore('scenario', 'base/text/lookalike.ts', 'base/unknownName.ts'),
        'cli/lines/promptHints.ts',
        'src/lessons/run/puzzle/obeyTiming.ts',
      ],
      except: /examples\.ts|measuredEvent|scenario.prompt/,
    },
    // Its other strings are commands, and the words that a learner may type.
    { name: 'runs/answers', paths: inCore('scenario/prompt'), onlySentences: true },
    {
      name: 'runs/notebook',
      paths: [
        'code',
        'run/unprovenPart.ts',
        'run/challengeHints.ts',
        'run/app/findCheckProblem.ts',
        'run/kernel/kernel.ts',
        'run/cellWarnings.ts',
        'run/expectations.ts',
        'run/prompt',
        'incident/mystery.ts',
        'problem/historyWitness.ts',
        'problem/witnessView.ts',
      ].map((path) => `src/lessons/${path}`),
      except: /printCode|outline|typescriptLines/,
    },
    { name: 'runs/problems', paths: ['src/lessons/problem/worked'] },
    {
      name: 'runs/labs',
      paths: ['src/systems/lab'],
      except: /\/host\/|\/servers\/|sql\/(?!judgeSql|readAnomalies)/,
    },
    {
      name: 'runs/servers',
      paths: [...inCore('app'), 'src/host/app', 'src/systems/app'],
      onlySentences: true,
      labels: ['new', 'variable'],
    },
  ]
  const protocols = families.map(
    (name): TemplateSource => ({
      name: `runs/${name}`,
      paths: inCore(`protocols/${name}`),
      hasSummaries: true,
    }),
  )
  return [...others, ...protocols].map((source) => ({ ...AT_PROMPT, ...source }))
}
