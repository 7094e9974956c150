/** The script that `preview` adds to each page. It reloads the page, and restores its open folds and scroll position. */

export const SCRIPT_PATH = '/.preview/reload.js'
export const EVENTS_PATH = '/.preview/events'

export const RELOAD_SCRIPT = `{
  const panel = document.getElementById('preview')
  const key = 'splitbrain preview ' + location.pathname
  // A page that only reports a failure leaves the position for the page that follows it.
  const hasContents = document.getElementById('main') !== null
  const isEmbedded = self !== top && new URLSearchParams(location.search).has('embed')
  let events
  // Once the reader takes over, the browser keeps the position again.
  const INPUTS = ['wheel', 'keydown', 'pointerdown']
  for (const type of INPUTS) addEventListener(type, () => (history.scrollRestoration = 'auto'))

  // The page's own scripts add and remove folds, so each is named by its figure or section, and by its kind.
  function folds() {
    const named = new Map()
    let heading
    for (const one of document.querySelectorAll('main :is(h2[id], h3[id], details)')) {
      if (one.matches('details')) {
        const owner = one.closest('figure[id], section[id]') ?? heading
        let name = owner?.id + ' ' + (one.className.replace('is-answered', '').trim() || one.firstElementChild?.textContent)
        while (named.has(name)) name += '+'
        named.set(name, one)
      } else heading = one
    }
    return [...named]
  }

  // The position is measured from the nearest heading or figure, because the text above it may change.
  function save() {
    const places = [...document.querySelectorAll('main :is(h2, h3, figure)[id]')]
    const anchor = places.findLast((one) => one.checkVisibility() && one.getBoundingClientRect().top <= 0)
    const offset = anchor?.getBoundingClientRect().top
    const open = folds().flatMap(([name, fold]) => (fold.open ? [name] : []))
    sessionStorage.setItem(key, JSON.stringify({ id: anchor?.id, offset, y: scrollY, open }))
  }

  // The page's own scripts change its height as they load, so the position is held until the reader moves.
  function restore({ id, offset, y, open }) {
    for (const [name, fold] of folds()) fold.open ||= open.includes(name)
    const resizes = new ResizeObserver(() => {
      const anchor = document.getElementById(id)
      scrollTo({ top: anchor ? scrollY + anchor.getBoundingClientRect().top - offset : y, behavior: 'instant' })
    })
    resizes.observe(document.body)
    for (const type of INPUTS) addEventListener(type, () => resizes.disconnect())
    setTimeout(() => resizes.disconnect(), 2000)
  }

  // A browser allows only six connections to a host, so hidden tabs and embedded figures go without.
  function connect() {
    events?.close()
    if (document.hidden || isEmbedded) return
    const query = new URLSearchParams({ page: location.pathname, version: panel.dataset.version })
    events = new EventSource('${EVENTS_PATH}?' + query)
    events.addEventListener('building', () => (panel.firstChild.hidden = false))
    // Separate listeners, so that the page also reloads if the browser refuses to store anything.
    if (hasContents) events.addEventListener('ready', save)
    events.addEventListener('ready', () => {
      // The browser would otherwise restore its own position, which is the top after a page that reports a failure.
      history.scrollRestoration = 'manual'
      location.reload()
    })
  }

  document.addEventListener('visibilitychange', connect)
  connect()
  if (hasContents && !isEmbedded && key in sessionStorage) {
    restore(JSON.parse(sessionStorage.getItem(key)))
    sessionStorage.removeItem(key)
  }
}
`
