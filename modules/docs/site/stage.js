// Copies the manual into WORK/pages as a VitePress project, with everything that it links to.
// Run in the project's root: node stage.js WORK
import fs from 'node:fs';
import path from 'node:path';

const DOCS = 'modules/docs';
const work = process.argv[2];
const pages = `${work}/pages`;
const staged = new Set();

const read = file => fs.readFileSync(file, 'utf8');

function write(file, content) {
  fs.mkdirSync(path.dirname(`${pages}/${file}`), { recursive: true });
  fs.writeFileSync(`${pages}/${file}`, content);
}

const isPublished = file => fs.existsSync(`${pages}/public/${file}`);

/** Returns the Javadoc page of a source file, if it has one. */
function javadocOf(file) {
  const name = file.match(/src\/main\/java\/(.*)\.java$/)?.[1].replace('package-info', 'package-summary');
  return name && isPublished(`javadoc/${name}.html`) ? `/javadoc/${name}.html` : undefined;
}

/** Publishes a file or folder of the repository, and returns its address in the site. */
function publish(file) {
  if (file.endsWith('.md') || fs.statSync(file).isDirectory()) return stagePage(file);
  const javadoc = javadocOf(file);
  if (javadoc) return javadoc;
  // Browsers would download the other types instead of showing them.
  const address = `/files/${file}${/\.(png|svg|html|txt)$/.test(file) ? '' : '.txt'}`;
  write(`public${address}`, fs.readFileSync(file));
  return address;
}

function stagePage(file) {
  const inManual = file.startsWith(`${DOCS}/`);
  const isFolder = !file.endsWith('.md');
  const source = isFolder ? `${file}/index.md` : file;
  const address = inManual ? file.slice(DOCS.length).replace('README.md', 'index.md') : `/repository/${source}`;
  if (!staged.has(file)) {
    staged.add(file);
    const text = withLinks(isFolder ? listing(file) : read(file), path.dirname(source));
    write(address, inManual ? withReplays(text) : `---\nsearch: false\n---\n${text}`);
  }
  return address;
}

function listing(folder) {
  const names = fs.readdirSync(folder).filter(name => !/^(\..*|target|data)$/.test(name));
  return `# ${path.basename(folder)}\n\n\`${folder}\`\n\n${names.map(name => `- [${name}](${name})\n`).join('')}`;
}

function withLinks(text, folder) {
  return text.replace(/^```[^]*?^```$|\]\((?!https?:)([^)#\s]+)/gm, (match, link) =>
    link ? `](${publish(path.join(folder, link))}` : match);
}

function withReplays(text) {
  return text.replace(/`scripts\/troupe run ([a-z-]+)`/g, (command, name) =>
    isPublished(`replays/${name}.html`) ? `${command} ([watch the replay](/replays/${name}.html))` : command);
}

fs.rmSync(pages, { recursive: true, force: true });
fs.cpSync(`${work}/generated/public`, `${pages}/public`, { recursive: true });
fs.cpSync(`${work}/node_modules/mermaid/dist/mermaid.min.js`, `${pages}/public/mermaid.min.js`);
for (const part of ['config.js', 'theme']) {
  fs.cpSync(`${DOCS}/site/${part}`, `${pages}/.vitepress/${part}`, { recursive: true });
}
publish(`${DOCS}/README.md`);
