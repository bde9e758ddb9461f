import { $, change, el } from './dom.js';
import { cluster, holding, holds } from './cluster.js';

const WORDS = { stall: 'held', drop: 'lost', refuse: 'refused', slow: 'slow' };

/** The headline's sentence for each condition: about one node, and about several. */
const TROUBLES = {
  crash: ['is down', 'are down'],
  start: ['is starting', 'are starting'],
  pause: ['is paused', 'are paused'],
  cut: ['has a faulty link', 'have faulty links'],
  disk: ['has a faulty disk', 'have faulty disks'],
};

/**
 * Draws the status of each node, and its links.
 * @param click injects or heals a fault; absent on a read-only page
 */
export function drawNodes(click) {
  headline();
  cards(click);
  links(click);
}

function headline() {
  const { about, nodes, newest, succession } = cluster;
  const all = [...nodes];
  const leader = all.find(([, node]) => holds(node, 'reign')?.value === newest && !holds(node, 'crash'));
  const troubles = Object.entries(TROUBLES).flatMap(([kind, [one, several]]) => {
    const names = all.filter(([, node]) => holding(node).some(held => held.split(' ')[0] === kind)).map(([name]) => name);
    return names.length ? [`${new Intl.ListFormat('en').format(names)} ${names.length > 1 ? several : one}.`] : [];
  });
  const who = leader ? [`${leader[0]} is the leader of generation ${newest}.`, ...(succession ? [succession] : [])] : about.group ? ['There is no leader.'] : [];
  const text = [...who, ...troubles].join(' ') || 'All nodes are running.';
  if ($('say').textContent !== text) $('say').textContent = text;
}

const clock = millis => `its clock is ${Math.abs(millis) / 1000} s ${millis < 0 ? 'behind' : 'ahead'}`;

function cards(click) {
  for (const [name, node] of cluster.nodes) {
    const down = holds(node, 'crash'), paused = holds(node, 'pause'), disk = holds(node, 'disk');
    const reign = !down && holds(node, 'reign');
    const stale = reign && reign.value < cluster.newest;
    const state = [
      down && 'down', holds(node, 'start') && 'starting', paused && 'paused',
      reign && `leader of generation ${reign.value}${stale ? ', or believes so' : ''}`,
      disk && 'its disk is bad', node.clock && clock(node.clock),
    ].filter(Boolean).join('; ') || 'running';
    node.card ??= $('nodes').appendChild(el('article', { class: 'card' }));
    change(node.card, state, () => {
      node.card.className = `card ${down || paused ? 'down' : reign ? 'leads n' + (reign.value % 5) : ''}`;
      const address = cluster.about.addresses[name];
      node.card.replaceChildren(
        el('h3', {}, el('span', {}, name), address ? el('a', { href: address }, address.replace('http://', '')) : ''),
        el('p', {}, state));
      if (!click) return;
      const button = (key, holds, act, undo) => {
        const [what, text, more] = holds ? undo : act;
        return el('button', {
          type: 'button', class: holds ? 'undo' : '', 'data-act': key, 'aria-label': `${text} ${name}`, onclick: () => click(what, name, more),
        }, text);
      };
      node.card.append(el('div', { class: 'row' },
        down ? '' : button('pause', paused, ['pause', 'Pause'], ['resume', 'Resume']),
        button('crash', down, ['crash', 'Kill'], ['restart', 'Start']),
        button('disk', disk, ['fill-disk', 'Fill disk'], ['free-disk', 'Free disk']),
        button('clock', node.clock, ['jump', 'Clock −10 s', { by: -10_000 }], ['jump', 'Set clock', { by: -node.clock }])));
    });
  }
}

function links(click) {
  const names = [...cluster.nodes.keys()];
  $('links-section').hidden = !click || names.length < 2;
  const rules = names.map(from => names.map(to => holds(cluster.nodes.get(from), 'cut ' + to)?.value ?? ''));
  change($('links'), JSON.stringify([names, rules]), () => {
    const cell = (from, to, rule) => from === to ? el('td') : el('td', {}, el('button', {
      type: 'button', class: rule ? 'undo' : '', 'data-act': `${from} ${to}`,
      'aria-label': `From ${from} to ${to}: ${rule ? WORDS[rule] + '. Heal' : 'passes. Break'}`,
      onclick: () => rule ? click('heal', from, { to }) : click($('how').value, from, { to, by: 200 }),
    }, rule ? WORDS[rule] : '→'));
    $('links').replaceChildren(
      el('tr', {}, el('th'), ...names.map(name => el('th', { scope: 'col' }, name))),
      ...names.map((from, i) => el('tr', {}, el('th', { scope: 'row' }, from), ...names.map((to, j) => cell(from, to, rules[i][j])))));
  });
}

/** Every link that is broken, as pairs of nodes. */
export const broken = () => [...cluster.nodes].flatMap(([from, node]) =>
  holding(node).filter(kind => kind.startsWith('cut ')).map(kind => [from, kind.slice(4)]));
