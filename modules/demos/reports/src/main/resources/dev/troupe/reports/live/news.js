import { $, el } from './dom.js';

const MOST = 200;

/** Events that are not listed. */
const UNTOLD = ['writes', 'node-ready'];

/** Lists events, newest first. Repeated events of a node share one line. */
export function tell(events, time) {
  for (const event of events.filter(event => !UNTOLD.includes(event.what)).slice(-MOST)) {
    const before = $('news').firstElementChild;
    const key = `${event.node} ${event.what}`;
    const times = before?.dataset.key === key ? +before.dataset.times + 1 : 1;
    if (times > 1) before.remove();
    $('news').prepend(item(event, time, key, times));
  }
  while ($('news').childElementCount > MOST) $('news').lastElementChild.remove();
}

function item({ at, node, what, details }, time, key, times) {
  const told = Object.entries(details).filter(([, value]) => value !== '').map(([key, value]) => `${key} ${value}`);
  return el('li', { 'data-key': key, 'data-times': times }, time(at), el('b', {}, node),
    `${what.replaceAll('-', ' ')}${times > 1 ? `, ${times} times` : ''}`, el('span', {}, told.join(', ')));
}
