import { $, el } from './dom.js';
import { cluster, holds } from './cluster.js';
import { STALE } from './charts.js';

/** A row for each node, from its latest listing. */
export function drawActors(censuses, { to }) {
  $('actors').replaceChildren(...cluster.about.nodes.map(name => {
    const latest = censuses.findLast(({ node }) => node === name);
    const responds = latest?.at > to - STALE && !holds(cluster.nodes.get(name), 'crash');
    const cell = responds ? el('td', {}, ...lines(latest.details.body)) : el('td', { class: 'state bad' }, 'no reply');
    return el('tr', { 'data-node': name }, el('th', { scope: 'row' }, name), cell);
  }));
}

function lines({ entities, singletons, actors }) {
  const line = (label, names) => el('div', {}, el('b', {}, label), names.length ? `: ${names.join(', ')}` : '');
  const all = [
    ...entities.map(({ type, count, ids }) => line(`${count} × ${type}`, count > ids.length ? [...ids, '…'] : ids)),
    ...(singletons.length ? [line('singletons', singletons)] : []),
    ...(actors.length ? [line('actors', actors)] : []),
  ];
  return all.length ? all : ['none'];
}
