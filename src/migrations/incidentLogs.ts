/**
 * An incident's logs are evidence that saved work cites, and `grade` generates them again. So a label or a status in them
 * keeps the wording of 1.5.
 */

const isGossip = (protocol: string): boolean => protocol.startsWith('gossip')

export function restoreLoggedValue(protocol: string, text: string): string {
  if (isGossip(protocol)) return text.replace(/(\S+) deleted/g, '†$1')
  return text.replace(/, (term|ballot|epoch) (?=\d+$)/, (_, noun: string) => ` ${noun[0]!.toUpperCase()}`)
}

export function restoreLoggedLabel(protocol: string, label: string): string {
  if (!isGossip(protocol)) return label
  return restoreLoggedValue(
    protocol,
    label.replace(/^update (?:\(empty\)$)?/, '').replace(/\bwants /, 'want '),
  )
}
