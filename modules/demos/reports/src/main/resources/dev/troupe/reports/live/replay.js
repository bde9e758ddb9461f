import { $, el } from './dom.js';
import { begin, cluster, hear } from './cluster.js';
import { drawLanes } from './lanes.js';
import { drawNodes } from './nodes.js';
import { tell } from './news.js';

const recording = JSON.parse($('recording').textContent);
const TICKS = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600];
const STEP = 100;

let side = recording.sides.at(-1);
let heard = 0;
let clockwork = null;

const seconds = at => (at / 1000).toFixed(3);
const link = at => `#side=${side.role}&t=${seconds(at)}`;
const moment = at => el('a', { href: link(at) }, el('time', {}, `${seconds(at)} s`));

function axis() {
  const room = $('lanes').parentElement.clientWidth / 90;
  const every = TICKS.find(tick => side.end / 1000 / tick <= room) ?? 7200;
  const ticks = Array.from({ length: Math.floor(side.end / 1000 / every) + 1 }, (_, i) => [i * every * 1000, `${i * every} s`]);
  return { from: 0, to: side.end, ticks };
}

function anew() {
  heard = 0;
  begin(side.about);
  $('nodes').replaceChildren();
  $('news').replaceChildren();
  $('said').textContent = side.about.title;
  $('moment').max = side.end;
  for (const button of $('sides').children) button.setAttribute('aria-pressed', button.value === side.role);
}

/** Shows the state at a time, in milliseconds after the clients started. */
function show(at) {
  at = Math.min(side.end, Math.max(0, at));
  if (at < cluster.now) anew();
  const before = heard;
  while (heard < side.events.length && side.events[heard].at <= at) heard++;
  const events = side.events.slice(before, heard);
  hear({ now: at, events });
  tell(events, moment);
  drawLanes($('lanes'), axis());
  drawNodes(null);
  $('moment').value = at;
  $('moment').setAttribute('aria-valuetext', `${seconds(at)} seconds`);
  $('link').textContent = `${seconds(at)} s`;
  $('link').href = link(at);
}

function play(on) {
  clearInterval(clockwork);
  clockwork = on ? setInterval(() => cluster.now < side.end ? show(cluster.now + STEP) : play(false), STEP) : null;
  $('run').textContent = on ? 'Stop' : 'Play';
}

/** Pauses at a time, and writes that time to the URL. */
function stop(at) {
  play(false);
  show(at);
  history.replaceState(null, '', link(at));
}

/** Stepping stops at every event that is drawn. */
const FAULTS = ['paused', 'resumed', 'crashed', 'restarted', 'link', 'disk', 'clock-jumped'];
const isStop = ({ at, what }) => at > 0 && at <= side.end && (cluster.signs.has(what) || FAULTS.includes(what));

/** Reads the URL fragment: `#side=twin&t=12.345`. */
function follow() {
  const asked = new URLSearchParams(location.hash.slice(1));
  side = recording.sides.find(({ role }) => role === asked.get('side')) ?? side;
  anew();
  play(false);
  show(1000 * (parseFloat(asked.get('t')) || 0));
}

$('title').textContent = recording.scenario;
document.title = `${recording.scenario} · Troupe, recorded`;
$('eyebrow').textContent = 'Troupe · recorded';
$('player').hidden = false;
$('sides').replaceChildren(...recording.sides.map(({ role, verdict }) =>
  el('button', { type: 'button', value: role, onclick: () => { side = recording.sides.find(one => one.role === role); anew(); stop(0); } }, `${role}: ${verdict}`)));
$('run').addEventListener('click', () => {
  if (!clockwork && cluster.now >= side.end) show(0);
  play(!clockwork);
});
$('moment').addEventListener('input', () => stop(+$('moment').value));
$('back').addEventListener('click', () => stop(side.events.findLast(event => isStop(event) && event.at < cluster.now)?.at ?? 0));
$('on').addEventListener('click', () => stop(side.events.find(event => isStop(event) && event.at > cluster.now)?.at ?? side.end));
addEventListener('hashchange', follow);
addEventListener('resize', () => drawLanes($('lanes'), axis()));
follow();
