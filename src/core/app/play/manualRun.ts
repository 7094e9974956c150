/** A run that is advanced by hand, one named move at a time, with a frame for the player after each. */
import type { ReplayPath } from '../../base/app/appResult.ts'
import type { Frame } from '../../base/app/playback.ts'
import { sentence } from '../../base/text/localizableText.ts'
import type { AppModel } from '../model/appModel.ts'
import { type AppState, FAULT_OF_MOVE } from '../model/state.ts'
import { Replay, type Successor } from '../replay/replay.ts'
import { isRacing } from '../search/searchApp.ts'
import { type MoveName, nameMove } from './nameMove.ts'
import { type DataTables, readDataTables, showPanels } from './panels.ts'

export interface MoveOption extends Successor, MoveName {
  /** Its index in a path. */
  readonly choice: number
  readonly isFault: boolean
}

export class ManualRun {
  readonly replay: Replay
  /** Every move so far, including those of the setup. */
  readonly taken: MoveOption[] = []
  /** One frame for the state in which the requests begin, and one for each move since. */
  readonly frames: Frame[] = []
  private tables: DataTables | null = null

  constructor(readonly model: AppModel) {
    this.replay = new Replay(model, [])
  }

  get trail(): ReplayPath {
    return { senses: [...this.model.observables], path: this.taken.map(({ choice }) => choice) }
  }

  /** Returns an option for each outcome of each possible move, or none once the run has met a problem. */
  listOptions(): MoveOption[] {
    const { model, replay } = this
    if (replay.state.problem !== null) return []
    return replay.listSuccessors().map((successor, choice) => ({
      ...successor,
      ...nameMove(model, replay.state, successor.move),
      choice,
      isFault: successor.move.kind in FAULT_OF_MOVE,
    }))
  }

  take(option: MoveOption): void {
    this.replay.take(option)
    this.taken.push(option)
    if (isRacing(option.state)) this.addFrame(option)
  }

  /** Takes the setup's remaining moves, which aren't the player's to choose. */
  finishSetup(): void {
    while (!isRacing(this.replay.state)) {
      const options = this.listOptions()
      // A worker may poll forever, so take turns.
      const option = findLeastRecent(options, this.taken)
      if (option === undefined) return
      this.take(option)
    }
  }

  /** Returns the statements that wait for a lock, each with the lock's holder. */
  listWaits({ servers }: AppState): { readonly connection: string; readonly holder: string }[] {
    return this.model.servers
      .flatMap(({ backend }, i) => backend.server.inspect(servers[i]!.data).waits)
      .map(({ connection, blockedBy }) => ({ connection, holder: this.findOwner(blockedBy) }))
  }

  private findOwner(connection: string): string {
    return this.replay.recorder.findOwner(connection)
  }

  private addFrame({ state, text, actor, place }: MoveOption): void {
    const tables = readDataTables(this.model, state, (connection) => this.findOwner(connection))
    this.frames.push({
      step: this.taken.length,
      ...(this.tables === null
        ? { caption: sentence`before the first step`, actor: null, place: null }
        : { caption: text, actor, place }),
      panels: showPanels(tables, this.tables ?? tables),
      waits: this.listWaits(state).map(
        ({ connection, holder }) =>
          sentence`${this.findOwner(connection)} waits for a lock that ${holder} holds`,
      ),
    })
    this.tables = tables
  }
}

/** Returns the first option of whoever has gone longest without a move. */
export function findLeastRecent(
  options: readonly MoveOption[],
  taken: readonly MoveOption[],
): MoveOption | undefined {
  const findTurn = ({ actor }: MoveOption): number => taken.findLastIndex((option) => option.actor === actor)
  return options.toSorted((a, b) => findTurn(a) - findTurn(b))[0]
}
