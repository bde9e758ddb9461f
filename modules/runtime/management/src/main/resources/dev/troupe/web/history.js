import { $, el } from './dom.js';
import { note, warning } from './parts.js';
import { action, path, request } from './requests.js';
import { stepsOf, time, totals, TONES } from './sagas.js';

const PAGE_SIZE = 15;
const by = 'the live page';

/** The open histories by id, each with the state of the saga for which it was read. */
const expanded = new Map();
let filter = {};

function show(other) {
  filter = other;
  dispatchEvent(new Event('refresh'));
}

$('search').onsubmit = $('state').onchange = event => {
  event.preventDefault();
  const id = $('saga').value.trim();
  show({ state: $('state').value, id: id.includes(':') && !id.endsWith('/1') ? `${id}/1` : id });
};

function pathOf(id) {
  const [, client = id, sequence = 1] = id.match(/^(.+)\/(\d+)$/s) ?? [];
  return path`sagas/${client}/${sequence}`;
}

/** The overview has the counts for every filter. */
async function page({ id, state, after }) {
  const overview = await request(`sagas/overview?limit=${id || state ? 1 : PAGE_SIZE}`);
  if (id) return { ...overview, more: false, sagas: [await request(pathOf(id))] };
  if (!state) return overview;
  const { more, sagas } = await request(path`sagas?limit=${PAGE_SIZE}&state=${state}` + (after ? path`&after=${after}` : ''));
  return { ...overview, more, sagas: await Promise.all(sagas.map(it => request(pathOf(it.id)).catch(() => it))) };
}

/** A history costs a scan of a shard's journal, so it is read again only after a change. */
async function withHistory(saga) {
  const open = expanded.get(saga.id), state = JSON.stringify(saga);
  if (open && open.state !== state) {
    Object.assign(open, { state, history: request(`${pathOf(saga.id)}/history`).catch(error => ({ error: error.message })) });
  }
  return { ...saga, history: await open?.history };
}

function historyOf({ facts = {}, history: { error, complete, events } }) {
  if (error) return [note(error)];
  return [
    ...Object.entries(facts).map(([name, value]) => el('pre', {}, `${name}: ${value}`)),
    complete ? '' : note('Not all of its events are available. This is the last change of each step.'),
    el('ol', { class: 'news' }, ...events.map(it => el('li', {}, el('time', {}, time(it.at)), it.step && el('b', {}, it.step), it.event, el('span', {}, it.detail)))),
  ];
}

const post = (id, verb, body, key) => request(`${pathOf(id)}/${verb}`, 'POST', body, key);

/** The ids of signals whose request has failed. Such a signal may have arrived, so sending its value again reuses the id. */
const unconfirmed = new Map();

async function sendSignal(id, signal, value, given) {
  if (/[^ -~]/.test(given)) throw new Error('Use only printable ASCII characters in the id.');
  const subject = JSON.stringify([id, signal, value]);
  // Unlike randomUUID, getRandomValues also works without HTTPS. SignalIds explains the prefix.
  const signalId = given || unconfirmed.get(subject) || `troupe-${crypto.getRandomValues(new Uint32Array(4)).join('-')}`;
  unconfirmed.set(subject, signalId);
  await post(id, path`signals/${signal}`, { value }, signalId);
  unconfirmed.delete(subject);
}

const STOP = 'It stays parked until you resume it, and "Resume all" skips it. An attempt that is open may still succeed.';

/** Returns the buttons of a saga's row. A signal is offered once the saga has reached its wait. */
function actions({ id, steps = [], remedies = {} }) {
  const withReason = verb => reason => post(id, verb, { by, reason });
  return [
    ...steps.filter(it => remedies.signals?.includes(it.signal) && ['waiting', 'refused'].includes(it.state)).map(({ signal }) =>
      action('Signal', `${signal} to ${id}`, 'The saga takes this value as if your application had sent it.',
        (value, given) => sendSignal(id, signal, value, given.trim()), 'Value, as JSON: true, 17, "text" or {"field": 1}',
        { ariaLabel: 'Id', placeholder: "Optional id, such as that of the payment" })),
    remedies.cancel && action('Cancel', id, 'Its steps are compensated, unless it has reached its pivot.', withReason('cancel')),
    remedies.stop && action('Stop', id, STOP, withReason('stop')),
    remedies.resume && action('Resume', id, 'It continues, and tries its failed steps again. First open its row, and settle each step that you have done or undone by hand.', () => post(id, 'resume', { by })),
    remedies.abandon && action('Abandon', id, 'It finishes as it is, and no further step is compensated. To skip only one step, open its row and settle that step.', withReason('abandon')),
  ].filter(Boolean);
}

/** Returns a line for each step that can be settled. */
function settlements({ id, remedies: { settle_done: done = [], settle_undone: undone = [] } = {} }) {
  const settle = (step, as, reason, result) => post(id, 'settle', { step, as, result: result || null, by, reason });
  return [...new Set([...done, ...undone])].map(step => el('p', { class: 'row settle' }, el('b', {}, step),
    done.includes(step) ? action('Settle as done', `the step ${step} of ${id}`, 'Its effect stands, so it is not called again. The saga stays parked.',
      (reason, result) => settle(step, 'done', reason, result)) : '',
    undone.includes(step) ? action('Settle as undone', `the step ${step} of ${id}`, 'It had no effect, or you have undone it. The saga stays parked; resuming it compensates only its other steps.',
      reason => settle(step, 'undone', reason)) : ''));
}

/** Returns the word and the colour for a saga, and the step that it is at. */
function standing({ state, isFailing, steps = [] }) {
  const isActive = state === 'running' || state === 'compensating';
  const open = steps.filter(it => isActive && ['doing', 'compensating', 'waiting'].includes(it.state));
  const failing = open.find(it => it.attempts > 1) ?? (isFailing && open.find(it => it.state !== 'waiting'));
  if (failing || isActive && filter.state === 'failing') return ['failing', 'bad', failing && `${failing.step}, attempt ${failing.attempts}`];
  if (open.some(it => it.state === 'waiting')) return ['waiting', 'open'];
  return [state, TONES[state] ?? '', open.map(it => it.step).join(', ')];
}

function item(saga) {
  function toggle() {
    if (!expanded.delete(saga.id)) expanded.set(saga.id, {});
    show(filter);
  }
  const [word, tone, step] = standing(saga);
  const cause = saga.note && (saga.state === 'completed' ? `earlier, ${saga.note}` : saga.note);
  const detail = [step, saga.past_deadline && 'past its deadline', cause].filter(Boolean).join(': ');
  return el('li', { class: `saga ${tone}` },
    el('div', { class: 'line' },
      el('button', { class: 'id', 'aria-label': `History of ${saga.id}`, 'aria-expanded': `${!!saga.history}`, 'data-act': encodeURIComponent(saga.id), onclick: toggle }, saga.id),
      el('span', { class: 'state' }, word),
      el('span', { class: 'detail', title: detail }, detail),
      el('time', {}, time(saga.since)),
      el('span', { class: 'row' }, ...actions(saga))),
    ...(saga.history ? [el('div', { class: 'opened' }, detail ? note(detail) : '', stepsOf(saga),
      saga.remedies?.caveat ? note(saga.remedies.caveat) : '', ...settlements(saga), ...historyOf(saga))] : []));
}

function conditions({ failing, waiting }) {
  const all = [failing && `${failing} failing`, waiting && `${waiting} waiting`].filter(Boolean);
  return all.length ? ` Of those that have not finished: ${all.join(', ')}.` : '';
}

const resumeAll = () => action('Resume all', 'parked sagas', 'Their failed steps are tried again. Fix the cause first. Sagas that an operator has stopped or settled stay parked.', () => request(path`sagas/resume?by=${by}`, 'POST'));

function versionsOf(versions) {
  const count = it => `${it.unfinished} of ${it.definition} version ${it.version}`;
  // A zero matters only beside another version, where it says that this one can be removed.
  const usual = versions.filter(it => !it.note && (it.unfinished || versions.some(other => other !== it && other.definition === it.definition)));
  return [
    usual.length ? note(`Unfinished: ${usual.map(count).join(', ')}.`) : '',
    ...versions.filter(it => it.note).map(it => warning(`Unfinished: ${count(it)}; ${it.note}.`)),
  ];
}

export const sagas = {
  async load() {
    // A node that runs only the low-level orchestrator has no versions.
    const counted = request('sagas/versions').catch(error => ({ versions: [], omission: error.status !== 404 && error.message }));
    const found = await page(filter).catch(async error => {
      if (error.status !== 404 || !(await counted).versions.length) throw error;
      return { counts: {}, sagas: [], unlisted: error.message };
    });
    const all = (await Promise.all(found.sagas.map(withHistory))).map(it => ({ ...it, isFailing: found.failing_ids?.includes(it.id) }));
    return { ...found, ...await counted, state: filter.state, sagas: all };
  },
  draw: ({ counts, failing, waiting, versions, omission, unlisted, more, state, sagas: all }) => [
    note(unlisted ?? totals(counts) + conditions({ failing, waiting }) + (more && !state ? ' Choose a state to see them all.' : '')),
    ...versionsOf(versions),
    omission ? note(omission) : '',
    counts.parked > 1 && all.some(it => it.remedies?.resume && it.id.includes(':')) ? el('p', { class: 'row' }, resumeAll()) : '',
    el('ul', { class: 'sagas' }, ...all.map(item)),
    more && state ? el('h3', {}, el('button', { 'aria-label': 'Next page', onclick: () => show({ state, after: all.at(-1).id }) }, 'Next page')) : '',
  ],
  problem: ({ counts, failing, versions }) =>
    [counts.parked && `${counts.parked} parked`, failing && `${failing} failing`, versions.some(it => !it.deployed) && 'version missing'].filter(Boolean).join(', '),
};
