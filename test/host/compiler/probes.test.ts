/** Tests that the probes for executed lines leave the behavior of the code unchanged. */
import { expect, test } from 'vitest'
import type { Engine } from '../../../src/host/sandbox/realm.ts'
import { instrumentText } from './instrumentText.ts'

const CODE = `function f(n) {
  let out = "";
  outer: for (let i = 0; i < 3; i++)
    for (const j of [0, 1]) if (j > i) continue outer; else if (i === n) out += "n"; else out += i;
  do out += "d"; while (false);
  switch (n) { case 1: out += "one"; break; default: out += "other"; }
  typeof missing === "undefined" && (out += "!");
  return [n].map((m) => out + m)[0];
}
result.push(f(1));`

test('every kind of statement still works, and is reported only to a watcher', () => {
  const { code, probes } = instrumentText(CODE, ['result'], true)
  const result: string[] = []
  const engine: Engine = new Function(`return ${code}`)()({ result })
  const ran = new Set<string>()
  engine.fill(1000, 10)
  engine.run()
  engine.watch((id) => ran.add(CODE.slice(probes[id]!.first, probes[id]!.last + 1)))
  engine.run()
  expect(result).toEqual(['0nn22done!1', '0nn22done!1'])
  expect([...ran]).toEqual(expect.arrayContaining(['continue outer;', 'out += "one";', '(m) => out + m']))
  expect(ran).not.toContain('out += "other";')
})
