/** Tests what `find` and `replay` promise, and the expectation that a line can state. */
import { describe, expect, test } from 'vitest'
import { createUserFolder } from '../../../e2e/userFolder.ts'
import { Typist } from '../prompt/typist.ts'

describe('find', () => {
  test('lets a general lie, and leaves the run where it was', () => {
    const typist = new Typist('oral-messages c l1 l2')
    const { run } = typist.session
    expect(typist.type('find')).toMatch(/IC2 +violated/)
    expect(typist.session.run).toBe(run)
    typist.type('replay')
    expect(typist.saved.join('\n')).toMatch(/^byzantine \w+ tells /m)
    expect(typist.replay()).toEqual(typist.session.world)
  })

  test('says which faults it has tried when it finds nothing', { tags: 'full' }, () => {
    expect(new Typist('oral-messages').type('find')).toMatch(/\blies?\b|Byzantine/)
  })

  test("leaves nothing that another cluster's replay would enter", () => {
    const typist = new Typist('deposit')
    typist.type('break 1', 'find', 'cluster paxos')
    expect(typist.fail('replay').message).toContain('counterexample')
  })
})

describe('expect=violated', { tags: 'full' }, () => {
  const BROKEN =
    'cluster deposit rule.isNew=always\nsend pay o1\ndeliver pay\ndeliver add\ndrop added\nrun 150ms\n'

  test.each([
    [`${BROKEN}check EffectOnce expect=violated`, 0],
    ['cluster deposit\npay o1\ncheck EffectOnce expect=violated', 1],
    [`${BROKEN}check EffectOnce expect=violated\nexpect no sent add`, 1],
    ['cluster deposit rule.isNew=always\nsend pay o1\nexplore EffectOnce drops=1 expect=violated', 0],
    ['cluster deposit\nsend pay o1\nfuzz EffectOnce seeds=3 expect=violated', 1],
  ])('%j exits with %i in a file, a pipe and a notebook', (lines, code) => {
    const { run, write } = createUserFolder()
    const results = [
      run(['run', write('a.scenario', `${lines}\n`)]),
      run('repl', { input: `${lines}\n` }),
      run(['run', write('a.md', `# A\n\n\`\`\`scenario\n${lines}\n\`\`\`\n`)]),
    ]
    expect(results.map((result) => result.code)).toEqual([code, code, code])
  })

  test('covers only its own line', () => {
    const { run, write } = createUserFolder()
    const lines = `${BROKEN}check EffectOnce expect=violated\ncheck EffectOnce\n`
    expect(run(['run', write('a.scenario', lines)]).code).toBe(1)
    expect(run(['run', write('a.md', `# A\n\n\`\`\`scenario\n${lines}\`\`\`\n`)]).code).toBe(1)
  })
})
