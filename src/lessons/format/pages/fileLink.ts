/** Links to the website's copy of a course's file, unless that file must not be published. */
import { accessSync, constants, realpathSync, statSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { attempt } from '../../../core/base/errors.ts'

export type FileLink =
  | { readonly address: string; readonly copy: { readonly from: string; readonly to: string } }
  | { readonly problem: string; readonly remedy: string; readonly isOutside?: boolean }

/** Returns null if there is no such file. `path` and `home`, where the link is written, are relative to `folder`. */
export function fileLink(
  folder: string,
  path: string,
  written: string,
  home: string,
  hash = '',
): FileLink | null {
  const outside = {
    problem: `${written} is outside the course folder`,
    remedy: `copy the file into ${home}/`,
    isOutside: true,
  }
  if (isOutside(path)) return outside
  const from = attempt(() => realpathSync(join(folder, path)), null)
  if (from === null) return null
  // The checks use the real path, so that a symbolic link can't publish more than a direct link could.
  const real = relative(realpathSync(folder), from).replaceAll(sep, '/')
  if (isOutside(real)) return outside
  if (/^exercises\/[^/]+\/(?:hidden\/|(?!start(?:\/|\.ts$)).*\.[cm]?[jt]s$)/i.test(real))
    return {
      problem: `${written} is among an exercise's checks and solutions, which the website never publishes`,
      remedy: `to publish it anyway, copy it into ${home}/`,
    }
  if (/^lessons\/\d+-[^/]*\.md$/.test(real))
    return {
      problem: `${written} is not a lesson of this course`,
      remedy: 'list it in course.yaml, or remove the link',
    }
  if (!statSync(from).isFile()) return { problem: `${written} is a folder`, remedy: 'link to a file in it' }
  try {
    accessSync(from, constants.R_OK)
  } catch {
    return { problem: `you lack permission to read ${written}`, remedy: 'change its permissions' }
  }
  const to = `files/${path}`
  return { address: to.split('/').map(encodeURIComponent).join('/') + hash, copy: { from, to } }
}

const isOutside = (path: string): boolean => path.split('/')[0] === '..'
