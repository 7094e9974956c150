/** Links the editions of a website. The first language is at the root, and each other one in a folder of its name. */
import { currentLanguage } from '../../core/base/text/language.ts'
import { languageName } from '../../lessons/format/language/languageWords.ts'

interface Site {
  readonly languages?: readonly string[]
}

/** Returns the way from the current language's pages to the files that all languages share. */
export function rootOf({ languages }: Site): '' | '../' {
  return languages === undefined || languages[0] === currentLanguage() ? '' : '../'
}

/** Returns a link to the page in each other language. */
export function languageLinks(course: Site, page: string): readonly string[] {
  return (course.languages ?? []).flatMap((tag, i) => {
    if (tag === currentLanguage()) return []
    const href = `${rootOf(course)}${i === 0 ? '' : `${tag}/`}${encodeURIComponent(page)}`
    return `<a class="language" href="${href}" hreflang="${tag}" lang="${tag}">${languageName(tag, false)}</a>`
  })
}
