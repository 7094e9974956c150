/** The look of the stage. Every box gets its size from the layout, so a wider font can't make two overlap. */
import { STAGE_WIDTHS } from '../stageHtml.ts'

export const STAGE_STYLE = `.st-frame{container-type:inline-size;overflow-x:auto;break-inside:avoid}
@container(width<${STAGE_WIDTHS.wide}px){.st-wide{display:none}}@container(width>=${STAGE_WIDTHS.wide}px){.st-narrow{display:none}}
.st{position:relative;isolation:isolate;margin:0 auto;font:12px/20px var(--sans,Helvetica,Arial,sans-serif);color:var(--dim);text-align:left;white-space:nowrap;print-color-adjust:exact;--wire:color-mix(in srgb,var(--dim) 32%,var(--surface))}
.st>*{position:absolute;box-sizing:border-box;--edge:color-mix(in srgb,var(--hue) 45%,var(--surface))}.st :is(b,i,u){font-style:normal;font-weight:600;text-decoration:none}
.st-links,.st-trail{inset:0;pointer-events:none}.st svg{display:block;fill:none;stroke-linecap:round;stroke-linejoin:round}
:is(.st-links,.st-trail)>svg{width:100%;height:100%}.st-links{stroke:var(--wire);stroke-width:1.3}.st-cut{stroke-dasharray:1 6}
.st-trail{stroke:var(--hue);stroke-width:2}.st-trail.st-stuck{stroke-dasharray:3 5}:is(.st-trail,.st-message).h-plain{--hue:var(--h-c0)}
.st-wall{background:repeating-linear-gradient(135deg,color-mix(in srgb,var(--hue) 65%,var(--surface)) 0 2px,var(--surface) 2px 6px)}
.st-note{z-index:3;overflow:hidden;text-overflow:ellipsis;border-radius:4px;background:var(--surface);color:var(--hue);font-weight:600;line-height:18px;text-align:center}
.st>.st-node{z-index:2;display:flex;flex-direction:column;padding:20px 9px 0;border:0;background:none;font:inherit;color:inherit;text-align:left;white-space:inherit}
.st-node::before{content:'';position:absolute;z-index:-1;inset:10px 0 0;border:1.5px solid var(--edge);border-radius:12px;background:var(--surface)}
.st-node>span{flex:none;box-sizing:border-box;display:flex;justify-content:space-between;gap:4px;width:100%}
.st-node>span>*,.st-client>*,.st-message>span{max-width:100%;overflow:hidden;text-overflow:ellipsis}
.st-head{height:20px;align-items:baseline}.st-head b{flex:none;font-size:16px;color:var(--ink)}.st-head span{flex:1;text-align:right}.st-head u{flex:none;color:var(--hue)}
.st-node>.st-badge{position:absolute;display:block;left:50%;top:1px;translate:-50%;width:auto;max-width:100%;padding:0 8px;overflow:hidden;text-overflow:ellipsis;border:1px solid var(--hue);border-radius:10px;background:var(--hue);color:var(--surface);font-weight:600;line-height:17px}
.st-plain>.st-badge{border-color:var(--edge);background:var(--surface);color:var(--hue);font-weight:500}
.st-row{height:23px;padding-top:3px}.st-row b{box-sizing:border-box;flex:none;padding:0 6px;border-radius:5px;background:var(--tint);color:var(--hue)}
.st-node>.st-tall{flex-direction:column;justify-content:start;gap:0;height:auto}.st-tall span{flex:none;line-height:18px}
.st-tall b{align-self:start;display:-webkit-box;-webkit-box-orient:vertical;-webkit-line-clamp:var(--lines);border-block:2px solid var(--tint);line-height:16px;white-space:normal;overflow-wrap:anywhere}
.st-node>.st-log{justify-content:start;gap:2px;height:25px;padding-top:5px}.st-log i{box-sizing:border-box;min-width:20px;padding:0 3px;border:1px dashed var(--hue);border-radius:4px;color:var(--hue);line-height:18px;text-align:center}
.st-log .st-done{border:1px solid var(--edge);background:color-mix(in srgb,var(--hue) 14%,var(--surface))}.st-log .st-hole{border:0;background:var(--soft)}
.st-leads::before{border:2px solid var(--hue)}.st-changed::before{border-color:var(--hue);box-shadow:0 0 0 4px color-mix(in srgb,var(--hue) 16%,transparent)}
.st>.st-paused{--hue:var(--dim)}:is(.st-down,.st-paused)::before{border:1.5px dashed var(--hue);background:var(--soft);box-shadow:none}
:is(.st-down,.st-paused) :is(b,i,u){--hue:var(--dim);--tint:var(--surface)}.st-down .st-head b{color:var(--dim)}
.st-client{z-index:2;display:flex;flex-direction:column;justify-content:center;padding:0 10px;border:1.5px solid var(--wire);border-radius:23px;background:var(--surface);line-height:16px;text-align:center}
.st-client b{font-size:14px;line-height:18px;color:var(--ink)}.st-answered{border-color:var(--hue)}.st-answered>:last-child{color:var(--hue);font-weight:600}
.st-message{z-index:3;display:flex;align-items:center;justify-content:center;gap:4px;padding:0 4px;border:1.5px solid var(--hue);border-radius:11px;background:var(--hue);color:var(--surface);font-weight:600;line-height:18px}
.st-message svg{flex:none;width:10px;height:10px;stroke:currentColor;stroke-width:1.6;rotate:var(--turn,0rad)}
.st-message.st-stuck{background:var(--surface);color:var(--hue)}.st-message.st-lost{border-style:dashed}.st-lost span{text-decoration:line-through}
@media(prefers-reduced-motion:no-preference){.st-node::before,.st-client{transition:border-color .3s,box-shadow .3s}.st-stepped .st-message{transition:left .4s,top .4s}}`
