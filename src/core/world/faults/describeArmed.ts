/** Says what an armed fault will do, and when. */
import { type LocalizableText, label, type Part, sentence } from '../../base/text/localizableText.ts'
import type { ArmedFault, Choice, MessageHarm, MessageTrigger } from '../choice.ts'
import { nameLinks } from './links.ts'

export function describeArmed({ fault, trigger, forUs, harm }: ArmedFault): LocalizableText {
  if (fault === null) return describeHarm(trigger as MessageTrigger, harm)
  const plan = forUs > 0 ? sentence`${describeFault(fault)} for ${forUs / 1000} ms` : describeFault(fault)
  if (trigger.when === 'at') return sentence`${plan} at ${trigger.atUs / 1000} ms`
  const { node, when } = trigger
  const message = nameMessage(trigger)
  if (node === null)
    return when === 'after'
      ? sentence`${plan} after the next ${message}`
      : sentence`${plan} before the next ${message}`
  if ('node' in fault && fault.node === node)
    return when === 'after'
      ? sentence`${plan} after it sends or receives ${message}`
      : sentence`${plan} just before it sends or receives ${message}`
  return when === 'after'
    ? sentence`${plan} after ${node} sends or receives ${message}`
    : sentence`${plan} just before ${node} sends or receives ${message}`
}

function describeHarm(trigger: MessageTrigger, harm: MessageHarm | undefined): LocalizableText {
  const { node } = trigger
  const message = node === null ? nameMessage(trigger) : sentence`${nameMessage(trigger)} to or from ${node}`
  if (harm === undefined) return sentence`the next ${message} will be lost`
  return harm.kind === 'delay'
    ? sentence`the next ${message} will be delayed by ${harm.byUs / 1000} ms`
    : sentence`the next ${message} will be duplicated`
}

function nameMessage({ word, from, to }: MessageTrigger): Part {
  const name = word ?? label('message')
  return from === null && to === null ? name : sentence`${name} (${`${from ?? '…'} → ${to ?? '…'}`})`
}

function describeFault(fault: Choice): LocalizableText {
  switch (fault.kind) {
    case 'crash':
      return sentence`${fault.node} will crash`
    case 'restart':
      return sentence`${fault.node} will restart`
    case 'pause':
      return sentence`${fault.node} will pause`
    case 'resume':
      return sentence`${fault.node} will resume`
    case 'clock':
      return sentence`${fault.node}'s clock will change`
    case 'cut':
      return sentence`${nameLinks(fault.links)} will be cut`
    case 'slow':
      return sentence`${nameLinks(fault.links)} will be slow`
    case 'heal':
      return sentence`the network will heal`
    default:
      return sentence`a fault will occur`
  }
}
