/** Makes an element as large as the window allows. */

/** The element is laid out for a width between these two, in a window of 16:9. Beyond that, the page scrolls. */
const WIDTHS = { least: 720, most: 1200 }
const SHRINK = 0.96

/** Between resizes and folds the zoom only decreases, so that it doesn't jump back and forth with the steps. */
export function zoomToFit(element: HTMLElement, signal: AbortSignal): void {
  let zoom = 1
  let frame = 0
  const zoomFor = (width: number): number => Math.min(innerWidth, (innerHeight * 16) / 9) / width
  const overflows = (): boolean =>
    element.getBoundingClientRect().height > innerHeight + 0.25 ||
    [...element.querySelectorAll('.st-frame, .wide')].some((one) => one.scrollWidth > one.clientWidth + 1)
  const shrink = (): void => {
    const least = innerWidth < innerHeight ? 1 : Math.max(0.7, zoomFor(WIDTHS.most))
    if (zoom > least && overflows()) set(Math.max(least, zoom * SHRINK))
    else element.removeAttribute('data-zooming')
  }
  const check = (): void => {
    element.toggleAttribute('data-zooming', true)
    cancelAnimationFrame(frame)
    // A tile diagram takes two frames to adapt to a new width.
    frame = requestAnimationFrame(() => {
      frame = requestAnimationFrame(() => {
        frame = requestAnimationFrame(shrink)
      })
    })
  }
  const set = (value: number): void => {
    zoom = value
    element.style.setProperty('--zoom', String(zoom))
    check()
  }
  const restart = (): void => set(Math.max(1, zoomFor(WIDTHS.least)))
  const sizes = new ResizeObserver(check)
  sizes.observe(element)
  addEventListener('resize', restart, { signal })
  addEventListener('hashchange', restart, { signal })
  element.addEventListener('toggle', restart, { signal, capture: true })
  signal.onabort = () => {
    sizes.disconnect()
    cancelAnimationFrame(frame)
  }
  restart()
}
