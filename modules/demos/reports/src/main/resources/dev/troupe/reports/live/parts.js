import { el } from './dom.js';

/** One item of a row: its name, its status as a coloured symbol and word, and details below. */
export const part = (tone, name, sign, state, more) => el('li', { class: tone },
  el('b', {}, name), ' ', el('span', { class: 'state' }, el('span', { 'aria-hidden': 'true' }, `${sign} `), state), more ? el('small', {}, more) : '');
