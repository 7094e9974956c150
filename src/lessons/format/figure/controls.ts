/** Defines the controls of a figure, and lists the settings that a reader can choose. */

/** Replaces one word of a cell. */
export interface Control {
  /** The word's name, such as `crashes` or `rule.forceVote`. `nodes` stands for the size of the cluster. */
  readonly name: string
  readonly label: string
  /** A `switch` is on at its second option. Two `range` controls are the rows and the columns of a grid. */
  readonly kind: 'switch' | 'picker' | 'range'
  readonly options: readonly ControlOption[]
  /** The value that the cell has as written. */
  readonly initial: string
  /** Whether the values stop at the size of the cluster, as in `r=1..nodes`. */
  readonly endsAtNodes: boolean
}

export interface ControlOption {
  readonly value: string
  readonly label: string
}

/** One value for each control, in order. */
export type Setting = readonly string[]

export function initialSetting(controls: readonly Control[]): Setting {
  return controls.map(({ initial }) => initial)
}

export function isInitial(controls: readonly Control[], setting: Setting): boolean {
  return controls.every(({ initial }, i) => (setting[i] ?? initial) === initial)
}

/** Identifies a setting among those of its cell. */
export function settingKey(setting: Setting): string {
  return setting.join(' ')
}

/** Returns the options of the control at `index`, given the values of the others. */
export function optionsAt(controls: readonly Control[], setting: Setting, index: number): ControlOption[] {
  const { options, endsAtNodes } = controls[index]!
  const nodes = endsAtNodes ? setting[controls.findIndex(({ name }) => name === 'nodes')] : undefined
  return options.filter(({ value }) => nodes === undefined || Number(value) <= Number(nodes))
}

/** Changes one control. A value that no longer exists, such as R=5 in a cluster of three, becomes the largest. */
export function changeSetting(
  controls: readonly Control[],
  setting: Setting,
  index: number,
  value: string,
): Setting {
  const changed = setting.with(index, value)
  return changed.map((own, i) => {
    const options = optionsAt(controls, changed, i)
    return options.some((option) => option.value === own) ? own : options.at(-1)!.value
  })
}

export function settingsOf(controls: readonly Control[]): Setting[] {
  return controls
    .reduce<Setting[]>(
      (all, { options }) => all.flatMap((setting) => options.map(({ value }) => [...setting, value])),
      [[]],
    )
    .filter((setting) =>
      setting.every((own, i) => optionsAt(controls, setting, i).some(({ value }) => value === own)),
    )
}

/** Returns the indexes of the controls that form a grid of verdicts, or null if there is none. */
export function gridOf(controls: readonly Control[]): readonly [rows: number, columns: number] | null {
  const [rows, columns] = controls.flatMap(({ kind }, i) => (kind === 'range' ? [i] : []))
  return rows === undefined || columns === undefined ? null : [rows, columns]
}

/** Returns a `# Controls:` line that names every value, so that it holds whichever of them the commands have. */
export function controlLine({ name, label, kind, options, endsAtNodes }: Control): string {
  const [values, labels] = [options.map(({ value }) => value), options.map((one) => one.label)]
  const range = `${values[0]}..${endsAtNodes ? 'nodes' : values.at(-1)}`
  const named = labels.join() === values.join() ? label : `${label}: ${labels.join('|')}`
  return `# Controls: ${name}=${kind === 'range' ? range : values.join('|')} "${named}"`
}
