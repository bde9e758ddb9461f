import { $, el } from './dom.js';

const MOST = 200;

/** Lists the events that come with a sentence, newest first. Repeats share one line. */
export function tell(events, time) {
  for (const { at, sentence } of events.filter(event => event.sentence).slice(-MOST)) {
    const before = $('news').firstElementChild;
    const times = before?.dataset.sentence === sentence ? +before.dataset.times + 1 : 1;
    if (times > 1) before.remove();
    $('news').prepend(el('li', { 'data-sentence': sentence, 'data-times': times }, time(at), sentence, times > 1 ? el('span', {}, `${times} times`) : ''));
  }
  while ($('news').childElementCount > MOST) $('news').lastElementChild.remove();
}
