/** Tests the words that name a language. */
import { expect, test } from 'vitest'
import { languageNamed } from '../../../src/lessons/format/language/languageWords.ts'

test.each([
  ['zh_cn', 'zh-CN'],
  ['中文', 'zh-CN'],
  ['简体中文', 'zh-CN'],
  ['繁體中文', 'zh-TW'],
  ['Chinese', 'zh-CN'],
  ['英文', 'en'],
  ['日本語', 'ja'],
  ['Franc\u0327ais', 'fr'],
  ['português', 'pt-BR'],
  ['nonsense', null],
])('%s names %s', (word, tag) => {
  expect(languageNamed(word, ['en', 'pt-BR', 'zh-CN'])).toBe(tag)
})
