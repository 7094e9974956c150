/**
 * The browser script for the search page. It is a classic script, because pages opened from `file:` cannot
 * load modules. The global `SECTIONS` is the list produced by `indexSections`.
 */
export const SEARCH_SCRIPT = `'use strict'
const MOST = 40
const form = document.querySelector('form')
const field = document.getElementById('words')
const count = document.getElementById('count')
const found = document.getElementById('found')

/** Sections that have every word: first those with the words in the title, then those that name them most often. */
function search(text) {
  const words = text.toLowerCase().split(/\\s+/).filter((word) => word !== '')
  if (words.length === 0) return []
  return SECTIONS.map((section) => ({ section, words, score: scoreOf(section, words) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
}

function scoreOf({ lesson, title, text }, words) {
  const name = (lesson + ' ' + title).toLowerCase()
  const body = text.toLowerCase()
  let score = 0
  for (const word of words) {
    const times = body.split(word).length - 1
    if (times === 0 && !name.includes(word)) return 0
    score += Math.min(times, 9) + (name.includes(word) ? 10 : 0) + (title.toLowerCase() === word ? 20 : 0)
  }
  return score
}

/** The text around the first word that it has. */
function excerpt(text, words) {
  const places = words.map((word) => text.toLowerCase().indexOf(word)).filter((at) => at >= 0)
  const from = Math.max(0, Math.min(...places, text.length) - 80)
  const start = from === 0 || places.length === 0 ? 0 : text.indexOf(' ', from) + 1
  const end = text.length > start + 200 ? text.lastIndexOf(' ', start + 200) : text.length
  return (start > 0 ? '... ' : '') + text.slice(start, end) + (end < text.length ? ' ...' : '')
}

function show(text) {
  const all = search(text)
  const more = all.length > MOST ? ', the best ' + MOST + ' of them below' : ''
  const places = all.length === 1 ? '1 place' : all.length + ' places'
  count.textContent = text.trim() === '' ? '' : all.length === 0 ? 'Nothing found. Try fewer or shorter words.' : places + more
  found.replaceChildren(
    ...all.slice(0, MOST).map(({ section, words }) => {
      const item = document.createElement('li')
      const link = document.createElement('a')
      link.href = section.page
      link.textContent = section.lesson + (section.title === '' ? '' : ': ' + section.title)
      const around = document.createElement('p')
      around.textContent = excerpt(section.text, words)
      item.append(link, around)
      return item
    }),
  )
}

form.addEventListener('submit', (event) => {
  event.preventDefault()
  show(field.value)
})
field.addEventListener('input', () => show(field.value))
field.value = new URLSearchParams(location.search).get('words') || ''
show(field.value)
`
