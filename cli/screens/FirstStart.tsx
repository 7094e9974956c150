/**
 * The welcome screen, which is shown before the course map until the learner has opened a lesson or exercise.
 */
import { Box } from 'ink'
import { Frame, Lines } from '../components/Frame.tsx'
import type { Course } from '../course/course.ts'
import { useKeys } from '../hooks/keys.tsx'
import { useNavigation } from '../hooks/navigation.ts'
import { useRoom } from '../hooks/room.ts'
import { firstStartLines } from '../lines/map/firstStart.ts'
import { labelled } from '../terminal/keys.ts'
import { Help } from './Help.tsx'

/** The text width, narrower than usual because this page is mostly prose. */
const WIDTH = 64

export function FirstStart({ course }: { readonly course: Course }) {
  const { width, height } = useRoom()
  const { visit, back, leave, show } = useNavigation()
  const [first] = course.lessons

  useKeys('firstStart', {
    begin() {
      back()
      if (first !== undefined) visit({ kind: 'lesson', id: first.id })
    },
    map: back,
    quit: leave,
    help: () => show(<Help about={HELP} />),
  })

  const room = Math.min(WIDTH, width - 2)
  const labels =
    first === undefined || width < 60
      ? { map: 'map' }
      : { begin: `begin with ${first.number} ${first.title}` }
  return (
    <Frame where={['Splitbrain']} keys={labelled('firstStart', labels)}>
      <Box flexDirection="column" height={height} paddingLeft={Math.floor((width - room) / 2)}>
        <Lines lines={firstStartLines(course.lessons, room, height)} />
      </Box>
    </Frame>
  )
}

const HELP = ['firstStart', 'map'] as const
