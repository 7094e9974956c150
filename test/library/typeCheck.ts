/** Type-checks a project and returns the diagnostics that `tsc` and an editor would show. */
import { API } from 'typescript/sync'

export interface TypeCheck {
  /** The error messages, each with its location. */
  readonly errors: readonly string[]
  /** The deprecated names used in the file, sorted. */
  readonly deprecated: readonly string[]
}

/** Checks the project in `folder/tsconfig.json`, and looks for deprecated names in `file`. */
export function typeCheck(folder: string, file: string): TypeCheck {
  const api = new API({ cwd: folder })
  try {
    const [project] = api.createSnapshot({ openProjects: [`${folder}/tsconfig.json`] }).getProjects()
    const { program } = project!
    const found = [...program.getSyntacticDiagnostics(), ...program.getSemanticDiagnostics()]
    const struckOut = program.getSuggestionDiagnostics(file).filter((one) => one.reportsDeprecated)
    const names = struckOut.map(({ text }) => /'(.+?)'/.exec(text)![1]!)
    return {
      errors: found.map(({ fileName, pos, text }) => `${fileName}:${pos} ${text}`),
      deprecated: [...new Set(names)].sort(),
    }
  } finally {
    api.close()
  }
}
