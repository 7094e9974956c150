/** Runs application checks in this process. That locks it down, so a test file that imports this must be isolated. */
import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { runCheck } from '../../../src/core/app/search/runCheck.ts'
import { compileAppText } from '../../../src/host/app/compileApp.ts'
import { compileAppFile } from '../../../src/host/app/compileAppFile.ts'
import { openApp } from '../../../src/host/app/openApp.ts'
import { loadSqlParser } from '../../../src/host/sqlParser/loadInNode.ts'

export async function openText(text) {
  return openApp(await compileAppText(text, 'app.ts'), 'app.ts', loadSqlParser)
}

export async function openFile(path) {
  return openApp(await compileAppFile(path, readFileSync(path, 'utf8')), basename(path), loadSqlParser)
}

/** Returns each check's result. Code that doesn't load has one result, whose verdict is the error. */
export function runChecks(opened) {
  if (opened.kind === 'error') return [{ verdict: opened }]
  return opened.app.checks.map((check) => runCheck(opened.app, check))
}

/** The text needs no imports. */
export async function checkText(text) {
  return runChecks(await openText(text))
}

/** Returns `held`, `gaveUp`, the violated invariant, or an error's text. */
export function summarize({ verdict }) {
  if (verdict.kind === 'error') return verdict.text.text
  return verdict.kind === 'violated' ? verdict.invariant : verdict.kind
}

/** Returns the gaps of a verdict, or else its warnings. */
export function listDoubts({ verdict }) {
  return verdict.gaps ?? verdict.warnings ?? []
}
