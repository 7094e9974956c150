/** The commit wait of each write, for `show spans`. */
import type { NodeSnapshot, Pictures } from '../../world/pictures.ts'

interface Server {
  readonly waiting: readonly {
    readonly put: { readonly body: { readonly value: string } }
    readonly dateMs: number
  }[]
}

export const commitWaitPictures: Pictures = {
  holds: ({ state }: NodeSnapshot<Server>) =>
    state.waiting.map(({ put, dateMs }) => ({ text: `commit wait for ${put.body.value} at ${dateMs} ms` })),
}
