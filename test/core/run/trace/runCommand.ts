/** Runs a command in this process, on files that exist only in memory. */
import type { CliCommand, Io, Options } from '../../../../cli/commands/command.ts'
import { PLAIN } from '../../../../cli/terminal/theme.ts'

export async function runCommand(
  command: CliCommand,
  word: string,
  options: Options = {},
  files: Record<string, string> = {},
): Promise<{ code: number; out: string; err: string }> {
  const [out, err]: [string[], string[]] = [[], []]
  const io: Io = {
    out: (text) => void out.push(text),
    err: (text) => void err.push(text),
    columns: 80,
    theme: PLAIN,
    interactive: false,
    compute: (work) => work(),
    ascii: false,
    aloud: false,
    versions: '',
    workspace: undefined,
    workspaceRoot: undefined,
    nodeDisk: null,
    read: () => '',
    readFile: (file) => (files[file] === undefined ? { problem: `no ${file}` } : { text: files[file] }),
    writeFile(file, text) {
      files[file] = String(text)
    },
    requireWritable() {},
    onInterrupt() {},
    endWithOutput() {},
    async *lines() {},
  }
  const code = await command.run(io, [word, undefined], options)
  return { code, out: out.join(''), err: err.join('') }
}
