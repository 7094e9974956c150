/** Parses the YAML front matter of a Markdown file and tracks the line number of each field. */
import { isMap, isScalar } from 'yaml'
import { lookalikeIn, lookalikeText } from '../text/lookalike.ts'
import { parseYaml } from '../yaml/parseYaml.ts'
import { yamlProblem } from '../yaml/yamlProblem.ts'

export interface FrontMatter {
  readonly fields: { readonly [name: string]: unknown }
  /** Returns the 1-based line number of a field in the file, or 1 if the field is missing. */
  lineOf(field: string): number
  /** The raw front matter including its `---` delimiters, or an empty string if there is none. */
  readonly whole: string
}

export const FRONT_MATTER = /^---[ \t]*\r?\n(?:([\s\S]*?)\r?\n)??---[ \t]*(?:\r?\n|$)/

/** Thrown when the front matter isn't valid YAML or isn't a mapping. */
export class FrontMatterProblem extends Error {
  override readonly name = 'FrontMatterProblem'
  constructor(
    readonly line: number,
    message: string,
  ) {
    super(message)
  }
}

/** Parses the front matter of a file. Throws `FrontMatterProblem` if it is invalid. */
export function readFrontMatter(text: string): FrontMatter {
  try {
    return parse(text)
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    throw new FrontMatterProblem(1, 'the front matter is nested too deeply')
  }
}

function parse(text: string): FrontMatter {
  const [whole = '', yaml = ''] = FRONT_MATTER.exec(text) ?? []
  const { document, lineAt: yamlLineAt } = parseYaml(yaml)
  // Add 1 for the opening `---` line.
  const lineAt = (offset: number) => yamlLineAt(offset) + 1
  const [error] = document.errors
  if (error !== undefined)
    throw new FrontMatterProblem(
      lineAt(error.pos[0]),
      `the front matter is not valid YAML: ${yamlProblem(error)}${colonProblem(yaml)}`,
    )
  const { contents } = document
  if (contents !== null && !isMap(contents))
    throw new FrontMatterProblem(
      2,
      `the front matter has no fields, such as title: A title${colonProblem(yaml)}`,
    )
  return {
    fields: (document.toJS() ?? {}) as FrontMatter['fields'],
    lineOf(field) {
      const key = contents?.items.find(({ key }) => isScalar(key) && String(key.value) === field)?.key
      return isScalar(key) && key.range ? lineAt(key.range[0]) : 1
    },
    whole,
  }
}

/** Returns a hint if a key is followed by a full-width colon, which YAML doesn't treat as a separator. */
function colonProblem(yaml: string): string {
  const line = yaml.split('\n').find((text) => /^\s*\w+\uff1a/.test(text))
  return line === undefined ? '' : `; ${lookalikeText(lookalikeIn(line)!)}`
}
