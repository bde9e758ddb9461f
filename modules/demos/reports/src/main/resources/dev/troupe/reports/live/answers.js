import { el } from './dom.js';

/** Fields to omit: group settings, and those that repeat the column heading. */
const UNTOLD = ['node', 'rules'];

const NOTHING = '–';
const words = key => key.replace(/(_ms|Millis|^millis)$/, '').replace(/([a-z])([A-Z])/g, '$1 $2').replaceAll(/[_.]/g, ' ').toLowerCase().trim() || 'time';
const isTime = key => /(_ms|millis|^left)$/i.test(key);
/** These change with the time of the request. Other durations, such as round trips, are a node's own measurements. */
const isAge = key => /(^|\.)(since_ms|lease_ms|left)$/.test(key);
const isRow = value => value !== null && typeof value === 'object' && !Array.isArray(value);
const isTable = value => Array.isArray(value) && value.some(isRow);

function text(key, value) {
  if (value === null || value === '' || value?.length === 0) return NOTHING;
  if (Array.isArray(value)) return value.map(one => text(key, one)).join(', ');
  if (isRow(value)) return Object.entries(value).map(([name, one]) => `${words(name)} ${text(name, one)}`).join(', ') || NOTHING;
  if (typeof value === 'number' && isTime(key)) return value < 1000 ? `${Math.round(value)} ms` : `${(value / 1000).toFixed(1)} s`;
  if (/^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(value)) return new Date(value).toLocaleTimeString([], { hour12: false });
  return `${value}`;
}

/** Flattens a response into rows, joining the names of nested fields. */
function flat(answer, before = '') {
  return Object.entries(answer).filter(([key]) => !UNTOLD.includes(key)).flatMap(([key, value]) =>
    isRow(value) && Object.keys(value).length ? flat(value, `${before}${key}.`) : [[before + key, value]]);
}

const table = (caption, head, rows) => el('div', { class: 'chart' }, el('table', { class: 'answer' },
  el('caption', {}, caption),
  el('thead', {}, el('tr', {}, ...head.map(cell => el('th', { scope: 'col' }, cell)))),
  el('tbody', {}, ...rows.map(([first, ...cells]) => el('tr', {}, el('th', { scope: 'row' }, first), ...cells.map(cell => el('td', {}, cell)))))));

/** Merges nodes whose responses differ only in ages. If all agree, the column is named `all`. */
function together(told, count) {
  const groups = new Map();
  for (const [node, fields] of told) {
    const same = JSON.stringify(fields.map(([key, value]) => isAge(key) || text(key, value)));
    if (!groups.has(same)) groups.set(same, { nodes: new Set(), cells: fields.map(([key, value]) => text(key, value)) });
    groups.get(same).nodes.add(node);
  }
  return [...groups.values()].map(({ nodes, cells }) => [nodes.size === count && count > 1 ? 'all' : [...nodes].join(', '), cells]);
}

/** Draws any responses: fields side by side, and each list as a separate table. */
export function drawAnswers(answers) {
  const told = Object.entries(answers).map(([node, answer]) => [node, Object.fromEntries(flat(answer))]);
  const keysOf = rows => [...new Set(rows.flatMap(([, row]) => Object.keys(row)))];
  const fields = (rows, keys) => together(rows.map(([node, row]) => [node, keys.map(key => [key, row[key] ?? null])]), told.length);
  const lists = keysOf(told).filter(key => told.some(([, answer]) => isTable(answer[key])));
  const single = keysOf(told).filter(key => !lists.includes(key));
  const columns = fields(told, single);
  const rows = single.map((key, i) => [words(key), ...columns.map(([, cells]) => cells[i])]).filter(([, ...cells]) => cells.some(cell => cell !== NOTHING));
  return [
    ...(rows.length ? [table('', ['', ...columns.map(([nodes]) => nodes)], rows)] : []),
    ...lists.map(list => {
      const rows = told.flatMap(([node, answer]) => (answer[list] ?? []).map(row => [node, row]));
      return table(words(list), ['reported by', ...keysOf(rows).map(words)], fields(rows, keysOf(rows)).map(([nodes, cells]) => [nodes, ...cells]));
    }),
  ];
}
