/** Tests that a private tag applies to one object and is visible only to its creator. */
import { expect, test } from 'vitest'
import { makePrivateTag } from '../../../src/core/base/state/privateTag.ts'

const makers: readonly (() => object)[] = [
  () => ({ a: 1 }),
  () => [1, 2],
  () => new Map([['a', 1]]),
  () => new Set(),
]

test.each(makers.map((make) => [make]))('a tag applies only to the object it was set on', (make) => {
  const [tag, other] = [makePrivateTag(), makePrivateTag()]
  const [object, like] = [make(), make()]
  tag.set(object)
  expect([tag.has(object), tag.has(like), other.has(object)]).toEqual([true, false, false])
  Object.freeze(object)
  expect([tag.has(object), other.has(object)]).toEqual([true, false])
})

test('a tag is invisible to reflection and is not copied', () => {
  const tag = makePrivateTag()
  const object = { a: 1 }
  tag.set(object)
  expect(Reflect.ownKeys(object)).toEqual(['a'])
  expect(JSON.stringify(object)).toBe('{"a":1}')
  const copies = [{ ...object }, structuredClone(object), Object.assign({}, object), Object.create(object)]
  for (const copy of copies) expect(tag.has(copy)).toBe(false)
})
