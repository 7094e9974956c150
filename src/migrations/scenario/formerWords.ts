/** Reads the names that stored scenarios and notebooks have for commands and settings. */

const SETTINGS = new Map([
  ['wire', 'network'],
  ['worlds', 'states'],
  ['traitors', 'byzantine'],
])

/** Also serves the topics of `show`. */
export function currentSetting(name: string): string {
  return SETTINGS.get(name) ?? name
}

/** Renames the setting in a word such as `wire=fifo`. */
export function withCurrentName(word: string): string {
  return word.replace(/^\w+(?==)/, currentSetting)
}

/** Only a random run had `copies`, which elsewhere may be a protocol's parameter. */
export function currentFaultSetting(name: string): string {
  return name === 'copies' ? 'dups' : currentSetting(name)
}

export function currentCommand(name: string): string {
  return name === 'traitor' ? 'byzantine' : name
}
