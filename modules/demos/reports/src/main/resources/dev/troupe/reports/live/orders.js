import { $, el } from './dom.js';
import { STATES, TONES } from './sagas.js';

/** There are too many sagas to show. The table follows a few to their end, and keeps the instructive ones for longer. */
const FOLLOWED_ROWS = 4, INTERRUPTED_ROWS = 2;
const LINGER = 1500, STAGGER = 600, RETENTION = 60_000;

const STEP_STATES = {
  'step-decided': 'doing', 'step-done': 'done', 'step-refused': 'refused', 'step-unknown': 'unknown',
  'compensation-decided': 'compensating', 'compensation-done': 'compensated', 'compensation-failed': 'compensation-failed',
};
const CRASHES = ['crashed', 'node-exited', 'node-restarted'];
const WORDS = { compensating: 'undoing', compensated: 'undone' };

const sagas = new Map();
const stepNames = new Set();
let followed = [];

export function clearOrders() {
  sagas.clear();
  stepNames.clear();
  followed = [];
}

export function followOrder({ at, node, what, details }) {
  if (CRASHES.includes(what)) interrupt(node, at);
  if (what === 'saga-started') start(details.saga, at);
  const saga = sagas.get(details.saga);
  if (!saga) return;
  Object.assign(saga, { at, node });
  if (what === 'saga-ended') {
    Object.assign(saga, { state: details.outcome.toLowerCase(), ended: true });
  } else if (what === 'saga-parked') {
    saga.state = 'parked';
  } else if (details.step) {
    saga.state = what.startsWith('compensation') ? 'compensating' : 'running';
    finishEarlierStep(saga, what);
    saga.steps.set(details.step, STEP_STATES[what]);
    stepNames.add(details.step);
  }
}

/** A killed node may have stored an outcome without tracing it. Steps run in sequence, so the next event implies it. */
function finishEarlierStep({ steps }, what) {
  for (const [name, state] of steps) {
    if (state === 'doing') steps.set(name, what.startsWith('step') ? 'done' : 'unknown');
    if (state === 'compensating') steps.set(name, 'compensated');
  }
}

function start(id, at) {
  for (const old of sagas.values()) {
    if (old.at < at - RETENTION) sagas.delete(old.id);
  }
  const saga = { id, started: at, state: 'running', steps: new Map() };
  sagas.set(id, saga);
  const isStale = old => old.crash || !sagas.has(old.id) || old.ended && old.at < at - LINGER;
  const [oldest] = followed.filter(isStale).sort((one, other) => one.at - other.at);
  const row = followed.length < FOLLOWED_ROWS ? followed.length : followed.indexOf(oldest);
  if (row >= 0 && followed.every(other => other.started <= at - STAGGER)) followed[row] = saga;
}

function interrupt(node, at) {
  for (const saga of sagas.values()) {
    if (saga.node === node && !saga.ended) saga.crash = { node, at };
  }
}

/** A node's last events can arrive after its crash, so their times decide whether a saga has continued. */
function statusOf({ state, ended, node, at, crash }) {
  if (crash && at > crash.at) return [TONES[state], `recovered on ${node}`];
  if (crash && !ended) return ['bad', `stopped on ${crash.node}`];
  return [TONES[state], `${WORDS[state] ?? state} on ${node}`];
}

function stepCell(name, state = 'pending') {
  const [sign, tone] = STATES[state];
  return el('td', { class: `step ${tone}`, title: `${name}: ${state}` }, sign);
}

/** The id of a saga is `DEFINITION:KEY/RUN`. */
const keyOf = id => id.replace(/^[^:]*:|\/\d+$/g, '');

function orderRow(saga) {
  const [tone, status] = statusOf(saga);
  return el('tr', {}, el('th', { scope: 'row' }, keyOf(saga.id)),
    ...[...stepNames].map(name => stepCell(name, saga.steps.get(name))), el('td', { class: `state ${tone}` }, status));
}

export function drawOrders() {
  const all = [...sagas.values()];
  const interrupted = all.filter(saga => saga.crash).slice(-INTERRUPTED_ROWS);
  const undone = all.filter(saga => saga.state === 'compensated').slice(-1);
  const shown = [...new Set([...interrupted, ...undone, ...followed])];
  const head = el('tr', {}, el('th'), ...[...stepNames].map(name => el('th', { scope: 'col' }, name)), el('th'));
  $('orders').replaceChildren(...(shown.length ? [head, ...shown.map(orderRow)] : [el('caption', { class: 'note' }, 'No recent sagas.')]));
}
