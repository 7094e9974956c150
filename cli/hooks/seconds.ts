/** A hook that counts elapsed seconds while a task, such as a check, is running. */
import { useEffect, useState } from 'react'

/** Returns the whole seconds since `run` last changed, or 0 while it is null. */
export function useSeconds(run: number | null): number {
  const [seconds, setSeconds] = useState(0)
  useEffect(() => {
    if (run === null) return
    const timer = setInterval(() => setSeconds((count) => count + 1), 1_000)
    return () => {
      clearInterval(timer)
      setSeconds(0)
    }
  }, [run])
  return seconds
}
