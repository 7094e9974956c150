/** The registry of server kinds: the built-in ones, and those in a course's `servers/` folder. */
import { createRequire } from 'node:module'
import { compileFunction } from 'node:vm'
import { ScenarioProblem } from '../../../core/scenario/problem.ts'
import { esbuild } from '../../../host/compiler/esbuild.ts'
import type { CourseKinds } from '../labMessages.ts'
import type { ServerKind } from '../serverKind.ts'
import { mysql } from './mysql.ts'
import { postgres } from './postgres.ts'
import { redis } from './redis.ts'
import { zookeeper } from './zookeeper.ts'

const REQUIRED = ['version', 'prepare', 'ready', 'connect'] as const

export class Kinds {
  readonly names: readonly string[]
  readonly #loaded = new Map<string, ServerKind>(Object.entries({ redis, postgres, mysql, zookeeper }))

  constructor(private readonly course: CourseKinds) {
    this.names = [...this.#loaded.keys(), ...Object.keys(course.files)]
  }

  load(name: string): ServerKind {
    return this.#loaded.getOrInsertComputed(name, () => this.#compile(this.course.files[name]!))
  }

  #compile(file: string): ServerKind {
    if (!this.course.isTrusted)
      throw new ScenarioProblem(
        0,
        `${file} would run with your rights; if you trust this course, add --trust`,
      )
    const module: { exports: { default?: Partial<ServerKind> } } = { exports: {} }
    try {
      const { outputFiles } = esbuild().buildSync({
        entryPoints: [file],
        bundle: true,
        packages: 'external',
        platform: 'node',
        format: 'cjs',
        write: false,
        logLevel: 'silent',
      })
      compileFunction(outputFiles[0]!.text, ['module', 'require'], { filename: file })(
        module,
        createRequire(file),
      )
    } catch (error) {
      throw new ScenarioProblem(0, `cannot load ${file}: ${(error as Error).message}`)
    }
    const kind = module.exports.default
    const missing = REQUIRED.filter((method) => typeof kind?.[method] !== 'function')
    if (missing.length > 0)
      throw new ScenarioProblem(
        0,
        `the default export of ${file} lacks ${missing.join(', ')}; see splitbrain manual reference/labs`,
      )
    return { install: {}, ...kind } as ServerKind
  }
}
