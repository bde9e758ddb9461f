import { $, el } from './dom.js';
import { begin, cluster, forget, hear } from './cluster.js';
import { openDashboard, updateDashboard } from './dashboard.js';
import { drawLanes } from './lanes.js';
import { broken, drawNodes } from './nodes.js';
import { tell } from './news.js';
import { offerPatterns } from './patterns.js';

const token = location.hash.slice(1);

const problem = text => { $('problem').textContent = text; };

async function click(act, node, more = {}) {
  problem('');
  try {
    const answer = await fetch('clicks', {
      method: 'POST',
      headers: { Authorization: 'Bearer ' + token, 'Content-Type': 'application/json' },
      body: JSON.stringify({ act, node, ...more }),
    });
    if (!answer.ok) problem(await answer.text());
  } catch (gone) {
    problem('The run has ended.');
  }
}

const clock = at => el('time', {}, new Date(at).toLocaleTimeString([], { hour12: false }));

/** Shows the time since the start, as far as it fits. */
function axis() {
  const most = $('lanes').parentElement.clientWidth < 600 ? 30 : 60;
  const seconds = Math.min(most, 10 * Math.ceil((cluster.now - cluster.first) / 10_000 + 0.1));
  const every = seconds > 20 ? 10 : 5;
  const ticks = Array.from({ length: seconds / every + 1 }, (_, i) => [cluster.now - i * every * 1000, i ? `${i * every} s ago` : 'now']);
  return { from: cluster.now - seconds * 1000, to: cluster.now, ticks };
}

function open(about) {
  begin(about);
  $('title').textContent = about.title;
  document.title = `${about.title} · Troupe, live`;
  $('play').textContent = about.play;
  $('keep').hidden = !about.play;
  $('nodes').replaceChildren();
  $('news').replaceChildren();
  $('traffic').hidden = !(about.traffic && token);
  openDashboard();
  offerPatterns();
  problem(about.play && !token ? 'To break things, open the full address that was printed, including the part after #.' : '');
}

$('heal').addEventListener('click', () => broken().forEach(([from, to]) => click('heal', from, { to })));

$('traffic').addEventListener('click', () => click($('traffic').value));

function drawTraffic(idle) {
  const [value, text] = idle ? ['traffic-on', 'Start traffic'] : ['traffic-off', 'Stop traffic'];
  if ($('traffic').value !== value) Object.assign($('traffic'), { value, textContent: text, ariaLabel: text });
}

function take(message) {
  if (message.about) open(message.about);
  hear(message);
  forget(message.now - 60_000);
  tell(message.events, clock);
  if ($('said').textContent !== message.said) $('said').textContent = message.said;
  drawLanes($('lanes'), axis());
  updateDashboard(message.readings, axis());
  drawTraffic(message.idle);
  drawNodes(cluster.about.play && token ? click : null);
}

/** A browser reconnects when a stream ends, but not when the request was rejected. */
function listen() {
  const source = new EventSource('events');
  source.onmessage = ({ data }) => take(JSON.parse(data));
  source.onerror = () => {
    problem('The connection to the run is lost. Either it has ended, or this page will reconnect shortly.');
    if (source.readyState === EventSource.CLOSED) setTimeout(listen, 1000);
  };
}

listen();
