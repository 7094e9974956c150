/** Changes every label in each exercise's checks, and audits it: each known answer must get the same marks. */
import { cpSync, globSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import ts from 'typescript-6'
import { expect, test } from 'vitest'
import { audit } from '../../src/exercises/audit/audit.ts'
import { EXERCISES } from '../../src/exercises/format/exerciseFolders.ts'
import { loadExercise } from '../../src/exercises/format/loadExercise.ts'
import { exercises, lessons } from '../content/exercises/auditExercises.ts'
import { shardOf } from '../content/parts.ts'
import { scratch } from '../systems/runtime/scratch.ts'

/** Replaces the body of every function that is called `label` or `labelOf`. */
function relabel(source: string): string {
  const bodies: ts.Node[] = []
  const visit = (node: ts.Node): void => {
    const name = ts.getNameOfDeclaration(node as ts.Declaration)?.getText() ?? ''
    const body = ts.isFunctionLike(node) && 'body' in node ? node.body : undefined
    const owner = ts.isArrowFunction(node) ? (node.parent as ts.PropertyAssignment).name?.getText() : name
    if (body !== undefined && /^label(?:Of)?$/.test(owner ?? '')) bodies.push(body)
    else ts.forEachChild(node, visit)
  }
  visit(ts.createSourceFile('checks.ts', source, ts.ScriptTarget.Latest, true))
  return bodies.reduceRight(
    (text, body) => `${text.slice(0, body.getStart())}{ return 'other words' }${text.slice(body.end)}`,
    source,
  )
}

test.each(shardOf(exercises.filter(({ kind }) => kind !== 'app')))(
  '$id',
  { timeout: 1_200_000 },
  async ({ folder }) => {
    const copy = join(scratch(), basename(EXERCISES))
    cpSync(EXERCISES, copy, { recursive: true })
    for (const file of globSync(join(copy, '**/{hidden,shared}/*.ts')))
      writeFileSync(file, relabel(readFileSync(file, 'utf8')))
    const exercise = loadExercise(join(copy, relative(EXERCISES, folder)))
    expect((await audit(exercise, { lessons, thorough: false, brief: true })).problems).toEqual([])
  },
)
