/** Works out whether causal broadcast displays a post, given the posts in flight. */
import { sentence } from '../../../core/base/text/localizableText.ts'
import { allOf, no, type WorkedProblem, yes } from './workedProblem.ts'

type Vector = { readonly [author: string]: number }

export const arrivingPosts: WorkedProblem = {
  solve({ world }, candidate) {
    const posts = world.wire
      .filter(({ body }) => body.type === 'post')
      .map(({ from, body }) => ({ from, text: String(body['text']), vector: body['stamp'] as Vector }))
    const { vector } = posts.find(({ text }) => text === candidate)!
    const counted = posts.filter((post) => post.vector[post.from]! <= vector[post.from]!)
    for (const [author, count] of Object.entries(vector))
      for (let number = 1; number <= count; number++)
        if (!counted.some((post) => post.from === author && post.vector[author] === number))
          return no(
            sentence`Post ${candidate} is held back: its vector has ${count} for ${author}, but ${author}'s post number ${number} never arrives.`,
          )
    const others = counted.map(({ text }) => text).filter((text) => text !== candidate)
    if (others.length === 0)
      return yes(sentence`Post ${candidate} is displayed: its vector counts no other post.`)
    return yes(
      sentence`Post ${candidate} is displayed: dan receives every other post that its vector counts (${allOf(others)}).`,
    )
  },
}
