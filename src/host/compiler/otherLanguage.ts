/** Recognizes an answer that isn't written in TypeScript, and says what other languages can do. */
import { baseName } from './answerFolder.ts'

/** Lines that are typical of Python, Go, Rust, C, Java, C#, Ruby, Elixir, Clojure and scripts. */
const FOREIGN_LINES = [
  /^\s*(?:(?:async )?def \w+.*[:)]|def \w+|class \w+(?:\(.*\))?:|from [\w.]+ import .*|defmodule .* do)\s*$/m,
  /^(?:package [\w.]+;?\s*$|func (?:\(.*\) )?\w+\(|(?:pub )?fn \w+[(<]|use \w+::|#include\s*[<"])/m,
  /^(?:public (?:final )?class |using System\b|\((?:ns|defn) |#!(?!.*(?:node|tsx|deno|bun)))/m,
]

/** JavaScript is accepted too, and a name without an extension says nothing. */
export function hasForeignExtension(file: string): boolean {
  return !/^(?:\.[cm]?[jt]sx?)?$/.test(/(?<=.)\.[^.]*$/.exec(baseName(file))?.[0] ?? '')
}

/** Only meaningful for a text that failed to compile, since a comment or a string may contain such a line. */
export function looksForeign(text: string): boolean {
  const code = text.replace(/\/\*.*?\*\/|`[^`]*`/gs, '')
  return FOREIGN_LINES.some((pattern) => pattern.test(code))
}

export function otherLanguage(file: string): { readonly message: string; readonly next: string } {
  return {
    message: `answers are written in TypeScript, and ${baseName(file)} ${hasForeignExtension(file) ? 'is not a .ts file' : 'looks like another language'}`,
    next: 'write the answer in a .ts file; to test a program in any other language, use "splitbrain simulate --exec"',
  }
}
