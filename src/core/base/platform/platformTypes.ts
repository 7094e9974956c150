/**
 * Types for the platform's `URL` and `AbortSignal` classes. They resolve to the importing program's own
 * declarations, which come from TypeScript's `dom` library or from `@types/node`. If the program has neither,
 * each type falls back to just the members that this package uses.
 */
export type PlatformUrl = typeof globalThis extends { URL: { prototype: infer Url } }
  ? Url
  : { readonly href: string }

export type PlatformAbortSignal = typeof globalThis extends { AbortSignal: { prototype: infer Signal } }
  ? Signal
  : { readonly aborted: boolean }
