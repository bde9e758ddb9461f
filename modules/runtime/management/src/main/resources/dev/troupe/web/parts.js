import { el } from './dom.js';

/** One item of a row: its name, its status as a coloured symbol and word, and details below. */
export const part = (tone, name, sign, state, more) => el('li', { class: tone },
  el('b', {}, name), ' ', el('span', { class: 'state' }, el('span', { 'aria-hidden': 'true' }, `${sign} `), state), more ? el('small', {}, more) : '');

export const parts = items => el('ul', { class: 'parts' }, ...items);
export const note = text => el('p', { class: 'note' }, text);
export const warning = text => el('p', { class: 'bad state' }, text);
export const heading = (name, details, ...more) => el('h3', {}, name, el('span', { class: 'note' }, details), ...more);
export const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;
