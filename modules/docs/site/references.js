// Generates the Markdown that replaces each <!-- generated: NAME --> in the manual.
import fs from 'node:fs';
import path from 'node:path';

const REFERENCE = 'modules/docs/reference';
const SCENARIOS = 'conf/scenarios';
const MONITORING = 'modules/foundation/core/src/main/resources/dev/troupe/core/monitoring';

export const read = file => fs.readFileSync(file, 'utf8');

const code = text => `\`${text}\``;

function table(head, rows) {
  return [head, head.map(() => '---'), ...rows]
    .map(cells => `| ${cells.map(cell => cell.replaceAll('|', '\\|')).join(' | ')} |\n`)
    .join('');
}

/** Shows the files that the page links to. Each top-level block gets a heading, so that a search leads to it. */
function settings() {
  return [...read(`${REFERENCE}/settings.md`).matchAll(/\[([\w-]+)\]\((\S+\.conf)\)/g)]
    .flatMap(([, module, file]) => [
      `## ${module}`,
      ...read(path.join(REFERENCE, file)).split(/\n\n(?=\S)/).map(block => {
        const key = block.match(/^(?!include )[\w.-]+/m)?.[0];
        return `${key ? `### ${key}\n\n` : ''}\`\`\`hocon\n${block.trimEnd()}\n\`\`\``;
      }),
    ])
    .join('\n\n');
}

function scenarios() {
  const scripts = fs.readdirSync(SCENARIOS).filter(file => file.endsWith('.conf')).sort();
  return table(['scenario', 'what it shows'], scripts.map(file => [
    code(path.basename(file, '.conf')),
    read(`${SCENARIOS}/${file}`).match(/^description = """([^]*?)"""/m)[1].replace(/\s+/g, ' '),
  ]));
}

function routes(openApi) {
  const all = Object.values(openApi.paths).flatMap(Object.values);
  const sections = [...new Set(all.map(route => route.tags[0]))].flatMap(tag => [
    `## ${tag}`,
    ...all.filter(route => route.tags[0] === tag).map(route =>
      `#### ${code(route.summary)}\n\n${route.description}\n\nAccess role: ${route['x-role']}.`),
  ]);
  return ['The [OpenAPI document](/openapi.json) has the schemas.', ...sections].join('\n\n');
}

function metrics() {
  const rows = file =>
    read(`${MONITORING}/${file}`).split('\n').filter(line => /^\w/.test(line)).map(line => line.split(/ *\| */));
  return [
    '## Metrics',
    table(['metric', 'tags', 'meaning'], rows('metrics.txt').map(([name, type, tags, , meaning]) =>
      [code(name.replaceAll('.', '_') + (type === 'counter' ? '_total' : '')), tags.replaceAll(' ', ', '), meaning])),
    '## Log events',
    table(['event', 'level', 'line'], rows('logs.txt').map(([event, level, , line]) =>
      [code(event), level, line.replace(/\{([a-z-]+)}/g, (placeholder, name) => name.toUpperCase())])),
  ].join('\n\n');
}

function alerts() {
  return read('conf/prometheus/alerts.yml').split('- alert: ').slice(1).map(rule => {
    const [name, ...lines] = rule.trim().split('\n');
    return `### ${name}\n\n\`\`\`yaml\n${lines.map(line => line.slice(8)).join('\n')}\n\`\`\``;
  }).join('\n\n');
}

/** Returns the generators by name. The folder has the output of SiteSources.java. */
export const references = folder => ({
  settings,
  metrics,
  alerts,
  scenarios,
  renames: () => read(`${folder}/renames.md`),
  commands: () => read(`${folder}/commands.md`),
  routes: () => routes(JSON.parse(read(`${folder}/public/openapi.json`))),
});
