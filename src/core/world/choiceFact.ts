/** Reduces a choice to the fact from which every description of its step is worded. */

import { canonicalText } from '../base/canonical.ts'
import { data, joined, type LocalizableText, sentence } from '../base/text/localizableText.ts'
import type { ChoiceVerb } from '../base/views/figure.ts'
import type { Body } from '../node/node.ts'
import { bodyText, type Choice, type Parcel } from './choice.ts'
import { describeArmed } from './faults/describeArmed.ts'
import { nameLinks } from './faults/links.ts'
import { oneWayOf } from './faults/oneWay.ts'

export interface ChoiceFact {
  readonly verb: ChoiceVerb
  /** The node or client that acts, or empty for the network. */
  readonly node: string
  readonly values: Partial<FactValues>
}

export interface FactValues {
  readonly node: string
  readonly from: string
  readonly to: string
  /** The message, and what a fault made of it. */
  readonly message: LocalizableText
  readonly into: LocalizableText
  readonly timer: string
  readonly ms: number
  readonly links: readonly string[]
  /** The links, named briefly. */
  readonly route: string
  /** An armed fault's effect and trigger. */
  readonly plan: LocalizableText
  /** What only the fullest description mentions: a timer's argument, a disk image, or the rates of clocks. */
  readonly detail: LocalizableText
}

/** `name` formats a message, which by default is shown with all its fields. */
export function choiceFact(choice: Choice, name: (body: Body) => LocalizableText = bodyData): ChoiceFact {
  const about = ({ from, to, body }: Parcel): ChoiceFact['values'] => ({ from, to, message: name(body) })
  const fact = (node: string, verb: ChoiceVerb, values: ChoiceFact['values'] = {}): ChoiceFact => ({
    node,
    verb,
    values,
  })
  switch (choice.kind) {
    case 'request':
      return fact(choice.client, 'asks', { to: choice.to, message: name(choice.body) })
    case 'deliver':
      return fact(choice.parcel.to, 'receives', about(choice.parcel))
    case 'drop':
      return fact('', 'loses', about(choice.parcel))
    case 'duplicate':
      return fact('', 'duplicates', about(choice.parcel))
    case 'delay':
      return fact('', 'delays', { ...about(choice.parcel), ms: choice.byUs / 1000 })
    case 'corrupt':
      // A label may not show the field that has changed.
      return fact('', 'corrupts', { ...about(choice.parcel), into: bodyData(choice.into) })
    case 'fire': {
      const detail = data(choice.arg === null ? '' : ` ${canonicalText(choice.arg)}`)
      return fact(choice.node, 'fires', { timer: choice.timer, detail })
    }
    case 'crash':
      if (choice.disk === 'lost') return fact(choice.node, 'losesDisk')
      return choice.disk === 'cache'
        ? fact(choice.node, 'processCrashes')
        : fact(choice.node, 'crashes', { detail: diskImage(choice.disk) })
    case 'boot': {
      const picks = Object.entries(choice.picksByNode).map(
        ([node, indexes]) => sentence`${node} picks option ${indexes.map((index) => index + 1).join(', ')}`,
      )
      return fact('', 'boots', { detail: joined(picks, '; ') })
    }
    case 'restart':
      return fact(choice.node, 'restarts')
    case 'pause':
      return fact(choice.node, 'pauses')
    case 'resume':
      return fact(choice.node, 'resumes')
    case 'traitor':
      return fact(choice.node, 'turnsByzantine')
    case 'lie':
      return lieFact(choice, name)
    case 'clock': {
      const values = { node: choice.node, ms: choice.stepUs / 1000, detail: clockChange(choice) }
      return fact('', choice.stepUs === 0 ? 'drifts' : 'jumps', values)
    }
    case 'cut': {
      const { links } = choice
      const oneWay = oneWayOf(links)
      if (oneWay === null) return fact('', 'partitions', { links })
      return fact('', 'partitionsOneWay', { links, from: oneWay.from.join(' '), to: oneWay.to.join(' ') })
    }
    case 'slow':
      return fact('', 'slows', { route: nameLinks(choice.links), ms: choice.byUs / 1000 })
    case 'heal':
      return choice.links ? fact('', 'healsLinks', { route: nameLinks(choice.links) }) : fact('', 'heals')
    case 'arm':
      return fact('', 'arms', { plan: describeArmed(choice) })
    case 'repair':
      return fact('', 'repairs')
    case 'wait': {
      const rates = Object.entries(choice.rates ?? {}).map(
        ([node, rate]) => sentence`${node}'s clock runs at ${rate.join('/')} of true time`,
      )
      return fact('', 'waits', { ms: choice.untilUs / 1000, detail: joined(rates) })
    }
  }
}

export function bodyData(body: Body): LocalizableText {
  return data(bodyText(body))
}

/** The first image, in which nothing unsynced survives, needs no mention. */
export function diskImage(index: number): LocalizableText {
  return index > 0 ? sentence` (disk ${index})` : data('')
}

/** If the two messages have the same name, only their fields show the lie. */
function lieFact({ node, to, instead, body }: Choice & { kind: 'lie' }, name: typeof bodyData): ChoiceFact {
  if (instead === null)
    return { node, verb: 'volunteers', values: { to, into: body === null ? data('nothing') : name(body) } }
  if (body === null) return { node, verb: 'withholds', values: { to, message: name(instead.body) } }
  const show = name(body).text === name(instead.body).text ? bodyData : name
  return { node, verb: 'lies', values: { to, message: show(instead.body), into: show(body) } }
}

function clockChange({ stepUs, rate }: Choice & { kind: 'clock' }): LocalizableText {
  if (rate === null) return stepUs === 0 ? data('') : sentence`jumps by ${stepUs / 1000} ms`
  return stepUs === 0
    ? sentence`runs at ${rate.join('/')} of true time`
    : sentence`jumps by ${stepUs / 1000} ms and runs at ${rate.join('/')} of true time`
}
