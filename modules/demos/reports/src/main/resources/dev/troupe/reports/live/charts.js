import { el } from './dom.js';
import { cluster } from './cluster.js';

const LEFT = 58, TOP = 8, BELOW = 20;

/** A node that has sent no reading for this long is not responding. */
export const STALE = 3000;

/** A node has one colour in all charts. */
export const toneOf = name => `k${[0, 3, 2, 1, 4, 5][cluster.about.nodes.indexOf(name) % 6]}`;

/** Draws a chart over the timeline's axis. `content` gets the scales `x`, of a time, and `y`, of 0 to 1. */
export function drawChart(svg, { from, to, ticks }, height, content) {
  const right = Math.max(LEFT + 100, svg.parentElement.clientWidth - 2);
  const x = at => LEFT + (right - LEFT) * Math.min(1, Math.max(0, (at - from) / (to - from)));
  const y = share => TOP + height * (1 - share);
  svg.setAttribute('width', right + 2);
  svg.setAttribute('height', TOP + height + BELOW);
  svg.replaceChildren(
    ...ticks.flatMap(([at, text]) => [
      el('line', { class: 'grid-line', x1: x(at), x2: x(at), y1: y(1), y2: y(0) }),
      el('text', { class: at === to ? 'tick end' : 'tick', x: x(at), y: y(0) + 17 }, text),
    ]),
    ...content({ x, y }));
}

export const axisLabel = (y, text, style = 'tick end') => el('text', { class: style, x: LEFT - 8, y: y + 4 }, `${text}`);

/** The curve about a node. It has a gap where readings are missing. */
export const curve = (node, points, x, y) => el('path', {
  class: `curve ${toneOf(node)}`,
  'data-node': node,
  d: points.map(({ at, value }, i) => `${i && at - points[i - 1].at < STALE ? 'L' : 'M'}${x(at)} ${y(value)}`).join(''),
});
