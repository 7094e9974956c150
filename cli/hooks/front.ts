/** A hook that lets asynchronous callbacks check whether their screen is still in the foreground. */
import { useCallback, useEffect, useRef } from 'react'

export function useIsFront(): () => boolean {
  const isFront = useRef(false)
  useEffect(() => {
    isFront.current = true
    return () => {
      isFront.current = false
    }
  }, [])
  return useCallback(() => isFront.current, [])
}
