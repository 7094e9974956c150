/** Runs the passes that make JavaScript fit for the sandbox. */
import { type Comment, parse } from 'acorn'
import MagicString from 'magic-string'
import type { Syntax } from '../source/scopes.ts'
import type { Place } from './compiledCode.ts'
import { CORRECT_LINE, type CompileResult, type Diagnostic, reject } from './diagnostic.ts'
import { findDeclarations } from './findDeclarations.ts'
import { exposeMemory } from './passes/appMemory.ts'
import { addAppSites } from './passes/appSites.ts'
import { makeAppUnit } from './passes/appUnit.ts'
import { rewriteTopLevel } from './passes/cellScope.ts'
import { chooseOwnNames, wrapInEngine } from './passes/engine.ts'
import { findForbidden } from './passes/forbidden.ts'
import { addFuel } from './passes/fuel.ts'
import { addMark } from './passes/marks.ts'
import { listVisits, type Unit } from './passes/pass.ts'
import { addProbe, locateProbe, type Probe } from './passes/probes.ts'
import { adaptToRealm, escapeForSes } from './passes/realmSyntax.ts'
import { diagnoseLostKey, diagnoseLostProperty, findRepeatedKeys } from './passes/repeatedKeys.ts'
import { exposeVariables } from './passes/variables.ts'
import { composeMap, indexOffsets, type Script } from './script.ts'

/** A design is a module that is also inspected for the slips that would make its verdicts wrong. */
export type ModuleKind = 'module' | 'design'

interface Options {
  readonly kind: ModuleKind | 'cell' | 'app'
  /** The only globals that the code may use. */
  readonly globals: readonly string[]
  readonly hasProbes: boolean
}

const TOO_DEEP: Diagnostic = {
  message: 'the file is nested too deeply to be read: brackets within brackets within brackets',
  place: null,
  next: 'build the value in a loop, or name its parts',
}

export function instrument(script: Script, options: Options): CompileResult {
  try {
    return runPasses(script, options)
  } catch (error) {
    if (error instanceof RangeError || /stack space/.test(String(error))) return reject(TOO_DEEP)
    if (!(error instanceof SyntaxError && 'pos' in error)) throw error
    const place = indexOffsets(script)(Number(error.pos))
    return reject({ message: error.message.replace(/ \(\d+:\d+\)$/, ''), place, next: CORRECT_LINE })
  }
}

function runPasses(script: Script, { kind, globals, hasProbes }: Options): CompileResult {
  const comments: Comment[] = []
  const tree: Syntax = {
    ...parse(script.code, { ecmaVersion: 2024, sourceType: 'module', onComment: comments }),
  }
  const visits = listVisits(tree)
  const text = new MagicString(script.code)
  const unit: Unit = { text, locate: indexOffsets(script), own: chooseOwnNames(visits, globals) }
  const sites: (Place | null)[] = []
  const functions: (Place | null)[] = []
  const probes: Probe[] = []
  const app = kind === 'app' ? makeAppUnit(unit, visits) : null
  // The passes take turns on each node, so that the text that they insert nests as the nodes do.
  for (const visit of visits) {
    const forbidden = findForbidden(unit, visit)
    if (forbidden !== null) return reject(forbidden)
    addFuel(unit, visit, sites)
    if (hasProbes) addProbe(unit, visit, probes)
    if (app !== null && !app.isInAsyncHelper(visit.node)) {
      addAppSites(app, visit)
      exposeMemory(app, visit)
    }
    if (kind === 'module' || kind === 'design') addMark(unit, visit, functions)
    if (kind === 'design') exposeVariables(unit, visit.node)
    adaptToRealm(unit, visit)
  }
  for (const comment of comments) escapeForSes(text, comment)
  if (kind === 'design') exposeVariables(unit, tree)
  const repeatedKeys = kind === 'design' ? findRepeatedKeys(unit, visits) : []
  const lostProperty = repeatedKeys.find(({ isProperty }) => isProperty)
  if (lostProperty !== undefined) return reject(diagnoseLostProperty(lostProperty))
  const [lostKey] =
    app === null
      ? []
      : findRepeatedKeys(
          unit,
          visits.filter(({ node }) => node.type === 'ObjectExpression' && app.isOwnCode(node)),
        )
  if (lostKey !== undefined) return reject(diagnoseLostKey(lostKey))
  const declared = kind === 'cell' ? rewriteTopLevel(unit, tree) : findDeclarations(tree)
  // A cell's names are properties of the global object, which a parameter of the engine would shadow.
  wrapInEngine(unit, kind === 'cell' ? globals.filter((name) => !declared.has(name)) : globals)
  return {
    kind: 'compiled',
    program: {
      code: text.toString(),
      map: composeMap(text, script),
      sources: script.sources,
      sites,
      functions,
      probes: probes.map((probe) => locateProbe(unit, probe)),
      declarations: Object.fromEntries([...declared].map(([name, offset]) => [name, unit.locate(offset)])),
      ...(kind === 'design' && { repeatedKeys }),
      ...(app !== null && { appSites: app.sites }),
    },
  }
}
