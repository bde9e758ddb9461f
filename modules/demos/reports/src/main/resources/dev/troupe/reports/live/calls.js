import { $, el } from './dom.js';
import { axisLabel, drawChart } from './charts.js';

const TONES = { succeeded: 'good', rejected: 'open', unknown: 'bad' };
const HEIGHT = 84;

/** Returns the details of the calls by the second in which they ended. The current second is incomplete, and left out. */
function bySecond(calls, { to }) {
  const seconds = new Map();
  for (const { at, details } of calls) {
    const start = 1000 * Math.floor(at / 1000);
    if (start + 1000 > to) continue;
    if (!seconds.has(start)) seconds.set(start, []);
    seconds.get(start).push(details);
  }
  return [...seconds].sort(([one], [other]) => one - other);
}

/** A stacked bar for each second. */
export function drawCalls(calls, axis) {
  const seconds = bySecond(calls, axis);
  const top = 10 * Math.ceil((Math.max(0, ...seconds.map(([, some]) => some.length)) + 1) / 10);
  drawChart($('calls'), axis, HEIGHT, ({ x, y }) => [
    ...[0, 0.5, 1].map(share => axisLabel(y(share), share * top)),
    ...seconds.flatMap(([start, some]) => {
      let below = 0;
      return Object.entries(TONES).flatMap(([outcome, tone]) => {
        const count = some.filter(call => call.outcome === outcome).length;
        below += count;
        const box = { x: x(start), y: y(below / top), width: Math.max(0, x(start + 1000) - x(start) - 1), height: y(0) - y(count / top) };
        return count ? [el('rect', { class: `bar ${tone}`, ...box }, el('title', {}, `${count} ${outcome}`))] : [];
      });
    }),
  ]);
}

/** A call that waits for a failover takes a thousand times as long as the others, so the scale is logarithmic. */
export function drawLatency(calls, axis) {
  const seconds = bySecond(calls.filter(({ details }) => details.outcome === 'succeeded'), axis)
    .map(([start, some]) => ({ at: start + 500, millis: some.map(call => call.micros / 1000).sort((one, other) => one - other) }));
  const median = ({ millis }) => millis[Math.floor(millis.length / 2)];
  const slowest = ({ millis }) => millis.at(-1);
  drawChart($('latency'), axis, HEIGHT, ({ x, y }) => {
    const level = millis => y(Math.min(1, Math.max(0, Math.log10(millis) / 4)));
    const line = (style, value) => el('path', {
      class: `curve k0 ${style}`,
      d: seconds.map((it, i) => `${i && it.at - seconds[i - 1].at === 1000 ? 'L' : 'M'}${x(it.at)} ${level(value(it))}`).join(''),
    });
    const last = seconds.at(-1);
    const figures = last?.at > axis.to - 3000 ? `median ${Math.round(median(last))} ms, slowest ${Math.round(slowest(last))} ms` : 'no call succeeds';
    return [
      ...[1, 100, 10_000].map(millis => axisLabel(level(millis), millis)),
      line('median', median), line('slowest', slowest),
      el('text', { class: 'named k0', x: x(axis.from) + 4, y: y(1) + 8 }, figures),
    ];
  });
}
