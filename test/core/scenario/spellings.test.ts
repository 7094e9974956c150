/** The names that stored scenarios have for commands and settings do the same as today's. */
import { expect, test } from 'vitest'
import { viewText } from '../../../src/core/draw/text.ts'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { Session } from '../../../src/core/scenario/session.ts'

function output(script: string): string[] {
  const session = new Session({ protocols, alternatives, commands })
  return script.split('; ').map((line) => {
    const { view, note } = session.execute(line)
    return `${note}\n${view === null ? '' : viewText(view)}`
  })
}

test.each([
  ['network=set', 'wire=set', 'cluster deposit WORD; request ann shop pay id=o1; explore EffectOnce'],
  ['states=5', 'worlds=5', 'cluster two-phase-commit; request ann tm begin; explore AC1 WORD'],
  ['network', 'wire', 'cluster deposit; request ann shop pay id=o1; show WORD'],
  ['dups=0.5', 'copies=0.5', 'cluster deposit; fuzz EffectOnce seeds=2 WORD; simulate until=1s WORD'],
  [
    'byzantine=1',
    'traitors=1',
    'cluster oral-messages; explore IC1 WORD lies=1 depth=3; fuzz IC1 seeds=2 WORD',
  ],
  ['byzantine', 'traitor', 'cluster oral-messages; WORD l1; show timeline; help WORD'],
])('%s means %s', (standard, released, script) => {
  expect(output(script.replaceAll('WORD', standard))).toEqual(output(script.replaceAll('WORD', released)))
})
