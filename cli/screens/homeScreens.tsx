/** Creates the course map and the welcome screen, and creates them anew when the language changes. */
import type { ReactElement } from 'react'
import { languageName } from '../../src/lessons/format/language/languageWords.ts'
import type { Course } from '../course/course.ts'
import type { Place } from '../hooks/navigation.ts'
import type { ScreenStack } from '../hooks/screenStack.ts'
import { CourseMap } from './CourseMap.tsx'
import { FirstStart } from './FirstStart.tsx'
import { type LanguageSwitch, nextLanguage, switchLanguage } from './languageSwitch.ts'

interface HomeScreens {
  map(start: Place | null): ReactElement
  /** Goes on top of the map. */
  welcome(): ReactElement
}

export function homeScreens(
  course: Course,
  stack: ScreenStack,
  ascii: boolean,
  notice: string | null = null,
): HomeScreens {
  const following = nextLanguage()
  const switchOn = (isWelcome: boolean): LanguageSwitch | undefined => {
    if (following === null) return undefined
    const reopen = async (marked: Place | null) => {
      const says = await switchLanguage(following.tag)
      course.reread?.()
      const { map, welcome } = homeScreens(course, stack, ascii, says)
      if (!isWelcome) return { below: [], front: map(marked) }
      // The map doesn't repeat the welcome screen's notice.
      return { below: [homeScreens(course, stack, ascii).map(null)], front: welcome() }
    }
    return {
      label: languageName(following.tag, ascii),
      notice: notice ?? (ascii ? null : following.offer),
      next: (marked) => stack.startOver(reopen(marked)),
    }
  }
  return {
    map: (start) => <CourseMap course={course} start={start} language={switchOn(false)} />,
    welcome: () => <FirstStart course={course} language={switchOn(true)} />,
  }
}
