/** The messages between a cluster and the processes of its servers. */
import type { ProgramSettings } from '../lockstep/settings.ts'
import type { PeerPorts } from '../network/peers.ts'
import type { ServerSettings, ServerStatus } from '../server.ts'

/** How to run a store. `bundle` is the path of a module that exports `server`. */
export type StoreCode =
  | { readonly kind: 'module'; readonly bundle: string }
  | { readonly kind: 'program'; readonly settings: ProgramSettings }

export type Order =
  | { readonly kind: 'start'; readonly settings: ServerSettings; readonly store: StoreCode }
  | { readonly kind: 'peers'; readonly ports: PeerPorts }
  | { readonly kind: 'status'; readonly shouldProbe: boolean }

export type Report =
  | { readonly kind: 'listening'; readonly peerPort: number }
  | { readonly kind: 'status'; readonly status: ServerStatus }
