/** The look of quorums. A round's result is under its name, or at the end of its row if there is room. */
export const QUORUMS_STYLE = `.quorums{container-type:inline-size;font:12px/1.25 var(--sans,system-ui,sans-serif);color:var(--dim)}.quorums *{box-sizing:border-box}
.quorum-grid{display:grid;grid-template-columns:fit-content(42%) repeat(var(--voters),minmax(min-content,1fr));max-width:calc(var(--voters)*76px + 150px);margin:auto;gap:8px 0}
.quorum-grid>b{padding:2px 3px 0;text-align:center;font-size:13px;color:var(--ink)}
.quorum-round{grid-column:1/-1;display:grid;grid-template-columns:subgrid;align-items:center;min-height:40px}.quorum-round>*{grid-row:1}
.quorum-heading{grid-column:1;min-width:72px;padding:0 8px 0 10px}.quorum-heading b{position:relative;font-size:13px;font-weight:600;color:var(--ink)}
.quorum-heading b::before{content:attr(data-pointer);position:absolute;left:-10px;color:var(--h-warn)}
.quorum-heading em{display:grid;font-style:normal;font-weight:600;color:var(--hue)}.quorum-heading .quorum-none span{font-weight:400;color:var(--dim)}
.quorum-heading em>*,.quorum-heading em::after{grid-area:1/1}.quorum-heading em::after{content:attr(data-room);visibility:hidden}
.quorum-later,.quorum-later>*{visibility:hidden}
.quorum-band{height:40px;border-radius:20px;background:var(--tint);box-shadow:inset 0 0 0 1.5px color-mix(in srgb,var(--hue) 50%,var(--surface))}
.quorum-round>u{margin:0 20px;border-top:2px dotted var(--hue)}
.quorum-cell{display:grid;place-items:center;min-width:32px;min-height:28px;padding:0 3px;background:radial-gradient(circle,var(--line) 2.5px,#0000 3px)}
.quorum-cell i{min-width:26px;min-height:26px;padding:3px 5px;border-radius:13px;font:600 13px/17px var(--sans,system-ui,sans-serif);text-align:center}
.quorum-solid,.quorum-hollow{border:1.5px solid var(--hue);background:var(--surface);color:var(--hue)}.quorum-solid{background:var(--hue);color:var(--surface)}.quorum-refused{background:var(--surface);color:var(--h-warn)}
.quorum-both{margin:-4px 0;border:1.5px dashed var(--h-warn);border-radius:14px}
.quorums p.quorum-overlap{min-height:15px;margin:10px 0 0;text-align:center;font-size:12px;font-weight:600;color:var(--hue)}
.quorums .legend i{width:12px;height:12px;border-radius:6px}.quorums .legend .quorum-band{width:22px}
@container(width>=560px){.quorum-grid{max-width:none;justify-content:center;grid-template-columns:fit-content(32%) repeat(var(--voters),minmax(min-content,76px)) fit-content(24%)}
.quorum-heading{display:contents}.quorum-heading>*{grid-row:1;padding:0 14px}.quorum-heading em{grid-column:-2;font-size:13px}}`
