/**
 * Types for platform classes that resolve to the importing program's own declarations. TypeScript gets these
 * from the `dom` library or `@types/node`. Users need neither, because each type falls back to the members
 * that this package uses.
 */
export type PlatformUrl = typeof globalThis extends { URL: { prototype: infer Url } }
  ? Url
  : { readonly href: string }

export type PlatformAbortSignal = typeof globalThis extends { AbortSignal: { prototype: infer Signal } }
  ? Signal
  : { readonly aborted: boolean }
