/** Tests that `help show` lists everything that `show` can draw. */
import { expect, test } from 'vitest'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { PICTURE_KINDS } from '../../../src/core/draw/pictures/runPicture.ts'
import { show } from '../../../src/core/scenario/commands/show.ts'
import { goldenText, parseScenario, play } from '../../../src/core/scenario/play.ts'

const { views } = play(newSession(), parseScenario('help show').commands)

test('the printed help names every topic and picture', () => {
  const words = goldenText(views).match(/\w+/g)
  const topics = [...show.complete(newSession(), []), ...PICTURE_KINDS, 'at']
  expect(topics.filter((topic) => !words.includes(topic))).toEqual([])
})
