import { $, el } from './dom.js';
import { cluster, holds } from './cluster.js';
import { STALE, axisLabel, curve, drawChart, toneOf } from './charts.js';
import { clearOrders, drawOrders, followOrder } from './orders.js';
import { drawActors } from './actors.js';
import { drawCalls, drawLatency } from './calls.js';
import { counted } from './parts.js';

/** Phi grows with the square of the silence, so its scale is logarithmic, and ends here. */
const MAX_PHI = 10_000;
const OUTAGES = { crash: 'down', pause: 'paused', start: 'starting' };
const GONE = { down: 'failed', left: 'left' };
const STATUS_TONES = { up: 'good', suspected: 'open', failed: 'bad', left: 'bad' };

/** A panel appears with the first reading that shows that the application has something for it. */
const PANELS = {
  beats: ({ what }) => what === '/peers' || what === 'heartbeat-received',
  phi: ({ what }) => what === '/peers',
  views: ({ what }) => what === '/gossip',
  hints: ({ what }) => what === '/hints',
  orders: ({ what }) => what === 'saga-started',
  calls: ({ what }) => what === 'call-ended',
  latency: ({ what }) => what === 'call-ended',
  actors: ({ what, details }) => what === '/workload/actors' && Object.values(details.body).some(list => list.length),
};

let readings = [];

/** Each node's latest hint counts. They are on disk, so they stay while that node is down. */
const backlogs = new Map();

export function openDashboard() {
  readings = [];
  backlogs.clear();
  clearOrders();
  for (const panel of Object.keys(PANELS)) $(`${panel}-panel`).hidden = true;
  $('dashboard').hidden = !cluster.about.dashboard;
  // The buttons that inject faults belong next to the pictures of their effects.
  $(cluster.about.dashboard ? 'dashboard' : 'timeline').after($('cluster'));
}

export function updateDashboard(added, axis) {
  if (!cluster.about.dashboard) return;
  for (const reading of added) {
    followOrder(reading);
    readings.push(reading.what === '/hints' ? withAllBacklogs(reading) : reading);
  }
  for (const [panel, isNeeded] of Object.entries(PANELS)) {
    if (added.some(isNeeded)) $(`${panel}-panel`).hidden = false;
  }
  readings = readings.filter(({ at }) => at > cluster.now - 60_000);
  const shown = what => readings.filter(reading => reading.what === what && reading.at >= axis.from);
  drawBeats(shown('heartbeat-received'), axis);
  drawPhi(shown('/peers'), axis);
  drawViews(shown('/gossip'), axis);
  drawHints(shown('/hints'), axis);
  drawOrders();
  drawCalls(shown('call-ended'), axis);
  drawLatency(shown('call-ended'), axis);
  drawActors(shown('/workload/actors'), axis);
}

function withAllBacklogs(reading) {
  backlogs.set(reading.node, reading.details.body.targets);
  return { ...reading, backlogs: [...backlogs.values()].flat() };
}

const peersOf = name => cluster.about.nodes.filter(other => other !== name);
const highest = points => points.reduce((best, point) => point.value > best.value ? point : best, { value: 0 });

/** A lane for each sender, with a row of ticks for each receiver. */
function drawBeats(beats, axis) {
  const LANE = 22, TICKS = 16;
  const { nodes } = cluster.about;
  drawChart($('beats'), axis, nodes.length * LANE, ({ x, y }) => nodes.flatMap((sender, i) => {
    const top = y(1) + i * LANE, receivers = peersOf(sender), row = TICKS / receivers.length;
    const ticks = beats.filter(beat => beat.details.peer === sender).map(({ at, node }) => `M${x(at)} ${top + row * receivers.indexOf(node)}v${row}`);
    return [
      axisLabel(top + TICKS / 2, sender, `named end ${toneOf(sender)}`),
      el('path', { class: `curve ${toneOf(sender)}`, 'data-node': sender, d: ticks.join('') }),
      ...outages(sender, x, top, TICKS),
    ];
  }));
}

function outages(name, x, y, height) {
  return cluster.nodes.get(name).spans.filter(({ kind }) => OUTAGES[kind]).flatMap(({ kind, from, to }) => {
    const width = x(to) - x(from);
    const label = el('text', { class: 'fault-label', x: x(from) + 6, y: y + 12 }, OUTAGES[kind]);
    return [el('rect', { class: `band faint ${kind}`, x: x(from), y, width, height }), width > 56 ? label : ''];
  });
}

/** A curve for each observer of each peer. */
function drawPhi(views, axis) {
  const { nodes, dashboard: { phiThreshold } } = cluster.about;
  const points = views.flatMap(({ at, node, details }) => details.body.peers.map(({ peer, phi }) => ({ at, node, peer, value: phi })));
  const peak = highest(points);
  drawChart($('phi'), axis, 84, ({ x, y }) => {
    const level = phi => y(Math.min(1, Math.log1p(phi) / Math.log1p(MAX_PHI)));
    return [
      ...[0, 100].map(phi => axisLabel(level(phi), phi)),
      axisLabel(y(1), `${MAX_PHI}+`),
      el('path', { class: 'threshold', d: `M${x(axis.from)} ${level(phiThreshold)}H${x(axis.to)}` }),
      ...nodes.flatMap(peer => peersOf(peer).map(node => curve(peer, points.filter(it => it.peer === peer && it.node === node), x, level))),
      el('text', { class: 'named fault', x: x(axis.from) + 4, y: level(phiThreshold) - 5 }, `threshold ${phiThreshold}`),
      peak.value >= phiThreshold ? caption(peak.peer, `phi of ${peak.peer}`, x(axis.from), y(1)) : '',
    ];
  });
}

const caption = (node, text, x, y) => el('text', { class: `named ${toneOf(node)}`, x: x + 4, y: y + 8 }, text);

/** A curve for each target: the hints that all nodes together keep for it. */
function drawHints(counts, axis) {
  const { nodes } = cluster.about;
  const series = nodes.map(target => counts.map(({ at, backlogs }) =>
    ({ at, target, value: backlogs.filter(it => it.target === target).reduce((sum, it) => sum + it.waiting, 0) })));
  const peak = highest(series.flat());
  const top = 20 * Math.ceil((peak.value + 1) / 20);
  const waiting = series[nodes.indexOf(peak.target)]?.at(-1).value;
  drawChart($('hints'), axis, 84, ({ x, y }) => [
    ...[0, 0.5, 1].map(share => axisLabel(y(share), share * top)),
    ...nodes.map((target, i) => curve(target, series[i], x, count => y(count / top))),
    peak.value ? caption(peak.target, `${counted(waiting, 'hint')} for ${peak.target} (peak: ${peak.value})`, x(axis.from), y(1)) : '',
  ]);
}

function statusIn(view, name) {
  const member = view.details.body.members.find(({ member }) => member === name);
  if (member) return member.suspect ? 'suspected' : member.status;
  return GONE[view.details.statuses[name]] ?? 'unknown';
}

/** A row for each observer. A cell has a member's current status, above a strip of its history. */
function drawViews(views, { from, to }) {
  const { nodes } = cluster.about;
  const tone = status => STATUS_TONES[status] ?? '';
  const percent = millis => `${100 * Math.max(0, millis) / (to - from)}%`;
  const strip = (own, member) => el('svg', { 'aria-hidden': 'true' }, ...own.map((view, i) => {
    const end = Math.min(own[i + 1]?.at ?? to, view.at + STALE);
    return el('rect', { class: tone(statusIn(view, member)), x: percent(view.at - from), width: percent(end - view.at), height: '100%' });
  }));
  const row = observer => {
    const own = views.filter(view => view.node === observer);
    const responds = own.at(-1)?.at > to - STALE && !holds(cluster.nodes.get(observer), 'crash');
    return el('tr', {}, el('th', { scope: 'row' }, `${observer} sees`), ...nodes.map(member => {
      const status = responds && statusIn(own.at(-1), member);
      return el('td', { class: status ? `state ${tone(status)}` : '' }, status || 'no reply', strip(own, member));
    }));
  };
  $('views').replaceChildren(el('tr', {}, el('th'), ...nodes.map(name => el('th', { scope: 'col' }, name))), ...nodes.map(row));
}
