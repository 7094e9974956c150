/** Replaces properties of drivers and of Node, and restores them all afterwards. */
import process from 'node:process'

// biome-ignore lint/suspicious/noExplicitAny: A patch forwards whatever its driver accepts and returns.
export type Method<This = unknown> = (this: This, ...args: any[]) => any

export class Patches {
  private readonly undos: (() => void)[] = []

  replace<Value>(target: object, key: string, replace: (original: Value) => Value): void {
    const descriptor = Object.getOwnPropertyDescriptor(target, key)
    const value = replace(Reflect.get(target, key))
    Object.defineProperty(target, key, {
      value,
      configurable: true,
      writable: true,
      enumerable: descriptor?.enumerable ?? false,
    })
    this.onRestore(() =>
      descriptor === undefined
        ? Reflect.deleteProperty(target, key)
        : Object.defineProperty(target, key, descriptor),
    )
  }

  /** Unsets an environment variable. */
  hideVariable(name: string): void {
    const value = process.env[name]
    delete process.env[name]
    if (value !== undefined) this.onRestore(() => Object.assign(process.env, { [name]: value }))
  }

  onRestore(undo: () => void): void {
    this.undos.push(undo)
  }

  restore(): void {
    for (const undo of this.undos.splice(0).reverse()) undo()
  }
}
