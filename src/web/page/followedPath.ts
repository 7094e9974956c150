/** Remembers, for as long as its tab is open, the path from whose list a reader opened a lesson. */
import { attempt } from '../../core/base/errors.ts'

interface FollowedPath {
  readonly id: string
  readonly lessons: readonly { readonly page: string; readonly title: string }[]
}

const KEY = `splitbrain path ${new URL('.', location.href).pathname}`

export function followedPath(): FollowedPath | null {
  return attempt(() => JSON.parse(sessionStorage.getItem(KEY) ?? 'null'), null)
}

/** A click in a path's list follows that path, and one on the course map leaves it. */
export function watchPathLists(): void {
  for (const list of document.querySelectorAll<HTMLElement>('[data-path], #course-map')) {
    const id = list.dataset['path']
    const lessons = [...list.querySelectorAll(':scope > li > a:first-child')].map((link) => ({
      page: link.getAttribute('href'),
      title: link.textContent,
    }))
    const path = JSON.stringify(id === undefined ? null : { id, lessons })
    list.addEventListener('click', () => attempt(() => sessionStorage.setItem(KEY, path), undefined))
  }
}
