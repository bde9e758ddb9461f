import { $, change, el } from './dom.js';
import { cluster } from './cluster.js';

const ROW = 46, LANE = 34, BELOW = 20;
/** Within a lane: numbers above, signs below. */
const NUMBER = 13, SIGN = 24;

const closed = points => (x, y) => `M${points.map(([dx, dy]) => `${x + dx} ${y + dy}`).join('L')}z`;
const SHAPES = {
  DIAMOND: closed([[0, -7], [5, 0], [0, 7], [-5, 0]]),
  SQUARE: closed([[-4.5, -4.5], [4.5, -4.5], [4.5, 4.5], [-4.5, 4.5]]),
  UP: closed([[-5.5, 5], [5.5, 5], [0, -6]]),
  DOWN: closed([[-5.5, -5], [5.5, -5], [0, 6]]),
  CIRCLE: (x, y) => `M${x - 5} ${y}a5 5 0 0 0 10 0a5 5 0 0 0 -10 0z`,
  LINE: (x, y) => `M${x} ${y - 6}v12`,
};
const BANDS = { pause: 'paused', crash: 'down', start: 'starting', cut: 'a link from it is broken', disk: 'bad disk' };
const STYLES = { SOLID: 'sign solid', HOLLOW: 'sign hollow', ALARM: 'stale' };

export const signAt = ({ symbol, colour }, x, y, ...more) => el('path', { class: STYLES[colour], d: SHAPES[symbol](x, y) }, ...more);

/** The lanes of all nodes between two times, using the available width. */
export function drawLanes(svg, { from, to, ticks }) {
  const left = 12 + 9 * Math.max(...[...cluster.nodes.keys()].map(name => name.length));
  const right = Math.max(left + 100, svg.parentElement.clientWidth - 2);
  const height = cluster.nodes.size * ROW + BELOW;
  const x = at => left + (right - left) * Math.min(1, Math.max(0, (at - from) / (to - from)));
  const drawn = [];
  for (const [at, text] of ticks) {
    drawn.push(el('line', { class: 'grid-line', x1: x(at), x2: x(at), y1: 0, y2: height - BELOW }));
    drawn.push(el('text', { class: at === to ? 'tick end' : 'tick', x: x(at), y: height - 4 }, text));
  }
  let y = 4;
  for (const [name, node] of cluster.nodes) {
    drawn.push(el('rect', { class: 'lane', x: left, y, width: right - left, height: LANE, rx: 4 }));
    drawn.push(el('text', { class: 'lane-name', x: left - 9, y: y + 21 }, name));
    drawn.push(...lane(node, y, x, at => at >= from));
    y += ROW;
  }
  svg.setAttribute('width', right + 2);
  svg.setAttribute('height', height);
  svg.replaceChildren(...drawn);
  drawLegend();
}

function lane(node, y, x, isShown) {
  const drawn = [];
  for (const { kind, value, from, to } of node.spans) {
    const end = Math.min(to, cluster.now);
    if (!isShown(end)) continue;
    const box = { x: x(from), y, width: Math.max(1, x(end) - x(from)), height: LANE };
    if (kind === 'reign') {
      drawn.push(el('rect', { ...box, class: `g${value % 5}`, rx: 4 }));
      if (box.width > 10 + 8 * `${value}`.length) drawn.push(el('text', { class: `gen-label on-g${value % 5}`, x: box.x + 5, y: y + NUMBER }, `${value}`));
    } else {
      const thin = kind.startsWith('cut') ? { y: y + LANE - 10, height: 10 } : {};
      drawn.push(el('rect', { ...box, ...thin, class: 'band ' + kind.split(' ')[0] }));
    }
  }
  const height = count => Math.min(LANE - NUMBER - 2, 2 * count);
  for (const { at, accepted, refused } of node.writes.filter(write => isShown(write.at))) {
    const bar = (count, more) => el('rect', { class: 'bars' + more, x: x(at) - 2, width: 2, y: y + LANE - height(count), height: height(count) });
    if (accepted) drawn.push(bar(accepted, ''));
    if (refused) drawn.push(bar(refused, ' refused-bar'));
  }
  for (const { at, sign, sentence } of node.signs.filter(sign => isShown(sign.at))) {
    drawn.push(signAt(sign, x(at), y + SIGN, el('title', {}, sentence)));
  }
  return drawn;
}

/** The legend for what the lanes currently show. */
function drawLegend() {
  const all = [...cluster.nodes.values()];
  const kinds = new Set(all.flatMap(node => node.spans).map(span => span.kind.split(' ')[0]));
  const signs = new Set(all.flatMap(node => node.signs).map(({ sign }) => sign));
  const writes = all.some(node => node.writes.length);
  const entry = (picture, words) => el('li', {}, el('svg', { width: 26, height: 16, 'aria-hidden': 'true' }, ...picture), words);
  change($('legend'), JSON.stringify([...kinds, writes, ...[...signs].map(sign => sign.words)]), () => $('legend').replaceChildren(
    ...(kinds.has('reign') ? [entry([0, 1, 2].map(i => el('rect', { class: 'g' + i, x: 1 + 8 * i, y: 1, width: 8, height: 14 })), 'leads, a colour per generation')] : []),
    ...Object.entries(BANDS).filter(([kind]) => kinds.has(kind)).map(([kind, words]) => entry([el('rect', { class: 'band ' + kind, x: 1, y: 1, width: 24, height: 14 })], words)),
    ...[...signs].map(sign => entry([signAt(sign, 13, 8)], sign.words)),
    ...(writes ? [entry([el('path', { class: 'bars', d: 'M4 15v-6h4v6zM11 15v-11h4v11z' }), el('path', { class: 'bars refused-bar', d: 'M18 15v-8h4v8z' })], 'writes; red: refused')] : [])));
}
