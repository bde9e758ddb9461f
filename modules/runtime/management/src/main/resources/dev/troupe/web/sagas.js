import { el } from './dom.js';
import { part } from './parts.js';

/** The symbol and colour for each status of a step. */
export const STATES = {
  'pending': ['○', ''], 'doing': ['…', 'open'], 'done': ['✓', 'good'], 'refused': ['✕', 'bad'], 'unknown': ['?', 'bad'],
  'waiting': ['…', 'open'], 'compensating': ['…', 'open'], 'compensation-failed': ['✕', 'bad'], 'compensated': ['↶', 'back'],
  'not-met': ['–', ''], 'skipped': ['–', ''],
};
export const TONES = { running: 'open', compensating: 'open', parked: 'bad', completed: 'good', compensated: 'back', abandoned: 'back' };
const ENDED = ['completed', 'compensated', 'abandoned'];

/** The Swedish format is that of ISO 8601, in local time. */
export const time = at => new Date(at).toLocaleString('sv');

function stepOf({ step, at, state, attempts, note }, isOver) {
  const [sign, tone] = STATES[state] ?? ['', ''];
  const stands = isOver && state === 'pending' ? 'never begun' : state.replaceAll('-', ' ');
  const more = [at && `by ${at}`, attempts > 1 && `asked ${attempts} times`, note].filter(Boolean).join('; ');
  return part(tone, step, sign, stands, more);
}

export const stepsOf = ({ state, steps = [] }) => el('ol', { class: 'parts' }, ...steps.map(step => stepOf(step, ENDED.includes(state))));

function sagaOf({ id, definition, state, note, since, past_deadline: late, steps = [] }) {
  return el('li', { class: TONES[state] ?? '' },
    el('p', {}, el('b', {}, id), ' ', el('span', { class: 'state' }, state), ` ${definition}, since ${time(since)}${late ? ', past its deadline' : ''}${note ? `: ${state === 'completed' ? 'earlier, ' : ''}${note}` : ''}`),
    stepsOf({ state, steps }));
}

export function totals(counts) {
  const all = Object.entries(counts).filter(([, count]) => count).map(([state, count]) => `${count} ${state}`).join(', ');
  return all ? `In all: ${all}.` : 'No saga was started yet.';
}

/** Draws the status of each saga, step by step. All nodes report the same state. */
export function drawSagas({ counts, more, sagas }) {
  return [
    el('p', { class: 'note' }, totals(counts) + (more ? ' Here are those that have not ended, and some that have.' : '')),
    el('ul', { class: 'sagas' }, ...sagas.map(sagaOf)),
  ];
}
