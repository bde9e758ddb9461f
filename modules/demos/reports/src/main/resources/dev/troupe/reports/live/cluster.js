/**
 * The state of the nodes, built from the events so far.
 * `stopped` is the newest leader while it is paused or down, and `succession` describes the election of its successor.
 */
export const cluster = { about: {}, nodes: new Map(), first: Infinity, now: 0, newest: -1, stopped: null, succession: '', signs: new Map() };

export function begin(about) {
  const signs = about.signs.flatMap(sign => sign.events.map(event => [event, sign]));
  const nodes = new Map(about.nodes.map(name => [name, { spans: [], signs: [], writes: [], clock: 0 }]));
  Object.assign(cluster, { about, nodes, first: Infinity, now: 0, newest: -1, stopped: null, succession: '', signs: new Map(signs) });
}

/** Starts a condition of a node, which lasts until it is ended. */
function from(node, kind, at, value) {
  until(node, kind, at);
  node.spans.push({ kind, value, from: at, to: Infinity });
}

function until(node, kind, at) {
  for (const span of node.spans) {
    if (span.kind === kind && span.to === Infinity) span.to = at;
  }
}

export const holds = (node, kind) => node.spans.findLast(span => span.kind === kind && span.to === Infinity);

/** The kinds of a node's current conditions; for a link, `cut NODE`. */
export const holding = node => node.spans.filter(span => span.to === Infinity).map(span => span.kind);

export function hear({ now, events }) {
  cluster.now = now;
  cluster.first = Math.min(cluster.first, events[0]?.at ?? now);
  events.forEach(take);
}

/** The newest leader has stopped, whether or not it knows. */
function leaderStops(name, node, at) {
  if (holds(node, 'reign')?.value === cluster.newest) cluster.stopped ??= { name, at };
}

function elect({ at, generation }) {
  if (generation <= cluster.newest) return;
  const { stopped } = cluster;
  Object.assign(cluster, { newest: generation, stopped: null, succession: stopped ? `It was elected ${((at - stopped.at) / 1000).toFixed(2)} s after ${stopped.name} had stopped.` : '' });
}

function take({ at, node: name, what, details, sentence }) {
  const node = cluster.nodes.get(name);
  if (!node) return;
  const sign = cluster.signs.get(what) ?? cluster.signs.get(`${what}:${details.to}`);
  if (sign) node.signs.push({ at, sign, sentence });
  switch (what) {
    case 'crashed':
    case 'node-exited':
      leaderStops(name, node, at);
      for (const kind of ['reign', 'pause', 'start']) until(node, kind, at);
      from(node, 'crash', at);
      break;
    case 'node-started': // the only sign that the launcher has restarted a node that had exited
    case 'restarted':
    case 'node-restarted':
      if (what === 'node-started' && !holds(node, 'crash')) break;
      until(node, 'crash', at);
      // A real JVM takes seconds to start, and reports when it is ready.
      if (cluster.about.addresses[name]) from(node, 'start', at);
      break;
    case 'node-ready':
      for (const kind of ['crash', 'start']) until(node, kind, at);
      break;
    case 'paused':
      leaderStops(name, node, at);
      from(node, 'pause', at);
      break;
    case 'resumed':
      cluster.stopped = null;
      until(node, 'pause', at);
      break;
    case 'leader-elected':
      from(node, 'reign', at, details.generation);
      elect({ at, generation: details.generation });
      break;
    case 'stepped-down': until(node, 'reign', at); break;
    case 'link':
      if (details.rule === 'pass' || details.rule === 'reset') until(node, 'cut ' + details.to, at);
      else from(node, 'cut ' + details.to, at, details.rule);
      break;
    case 'disk':
      if (details.full || details.failing || details['latency-ms'] > 0) from(node, 'disk', at);
      else until(node, 'disk', at);
      break;
    case 'writes': node.writes.push({ at, ...details }); break;
    case 'clock-jumped': node.clock += details['by-ms']; break;
  }
}

/** Discards what is no longer shown. */
export function forget(before) {
  for (const node of cluster.nodes.values()) {
    node.spans = node.spans.filter(span => span.to > before);
    node.signs = node.signs.filter(sign => sign.at > before);
    node.writes = node.writes.filter(write => write.at > before);
  }
}
