import { el } from './dom.js';
import { part } from './parts.js';

const who = ({ note, lease }) => note || `lease ${lease}`;

/** Draws a lock's holders and its queue of waiters. All nodes report the same state. */
export function drawLock({ holders, waiting, queue = [] }) {
  const untold = waiting - queue.length;
  return [
    el('p', { class: 'note' }, `${holders.length ? `${holders.length} ${holders.length === 1 ? 'has' : 'have'} it` : 'Nobody has it'}, ${waiting || 'nobody'} ${waiting > 1 ? 'wait' : 'waits'} for it.`),
    el('ol', { class: 'parts' },
      ...holders.map(holder => part('good', who(holder), '✓', 'has it', `token ${holder.token}, lease ${holder.lease}`)),
      ...queue.map((waiter, i) => part('open', who(waiter), '…', i ? 'waits' : 'is next', `ticket ${waiter.ticket}, lease ${waiter.lease} with ${Math.ceil(waiter.left / 1000)} s left`)),
      ...(untold > 0 ? [part('', `${untold} more`, '…', 'wait', '')] : [])),
  ];
}
