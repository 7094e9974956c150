/** With `?plan` in the address, reduces a lesson's page to the sections of the crash course. */
import './plan.css'

export function mount({ content, dataset }: HTMLTemplateElement): void {
  if (!new URLSearchParams(location.search).has('plan')) return
  const main = document.querySelector('main')!
  const header = main.querySelector('header')!
  const [facts, definitions, next] = content.children
  main.classList.add('on-plan')
  hideOtherSections(main, dataset['sections']!.split(' '))
  header.querySelector('.facts')!.replaceWith(facts!)
  const below = document.getElementById(dataset['definitions']!) ?? header.nextElementSibling!
  below.before(definitions!)
  main.append(next!)
  for (const link of main.querySelectorAll<HTMLAnchorElement>('a[href^="#"]'))
    if (targetOf(link)?.closest('[hidden]'))
      // A copy has no handlers, so it simply opens the whole lesson there.
      link.replaceWith(Object.assign(link.cloneNode(true), { href: location.pathname + link.hash }))
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a.language')) link.search = 'plan'
  document.querySelector(':target')?.scrollIntoView()
}

const targetOf = ({ hash }: HTMLAnchorElement) => document.getElementById(decodeURIComponent(hash.slice(1)))

/** A section reaches to the next heading or the end of its fold. The last one, the takeaways, has subsections. */
function hideOtherSections(main: HTMLElement, ids: readonly string[]): void {
  let section = main.id
  const visit = (element: HTMLElement): void => {
    if (element.matches('header, summary')) return
    if (element.matches(section === ids.at(-1) ? 'h2' : 'h2, h3, h4')) section = element.id
    if (element.matches('nav.next')) section = ''
    const around = section
    element.hidden = !ids.includes(section) || element.matches('nav')
    if (!(element instanceof HTMLDetailsElement)) return
    const isAnswer = element.matches('.answer')
    const keepsVeil = isAnswer && !element.hidden
    if (!isAnswer) section = element.matches('.interview') ? ids.at(-1)! : ''
    for (const child of element.children) visit(child as HTMLElement)
    if (!isAnswer) section = around
    element.hidden = element.querySelector(':scope > :not(summary, [hidden])') === null
    if (element.hidden || keepsVeil) return
    element.open = true
    element.querySelector('summary')!.hidden = !element.matches('.interview')
  }
  for (const child of main.children) visit(child as HTMLElement)
}
