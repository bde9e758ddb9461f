// VitePress reads this file in the project that stage.js writes.
import fs from 'node:fs';

const STATIC = /^\/(javadoc|replays|files)\//;

/** Each section of the first page is a group. In a list item, further links are children of the first. */
function sidebar() {
  const sections = fs.readFileSync(new URL('../index.md', import.meta.url), 'utf8').split('\n## ').slice(1);
  return sections.map(section => ({
    text: section.split('\n')[0],
    collapsed: false,
    items: section.split('\n- ').slice(1).map(item => {
      const [first, ...items] = [...item.matchAll(/\[(.*?)\]\((.*?)\)/g)].map(([, text, link]) => ({ text, link }));
      return items.length ? { ...first, items, collapsed: true } : first;
    }),
  }));
}

function extendMarkdown({ renderer: { rules } }) {
  const { fence, link_open } = rules;
  rules.fence = (tokens, i, ...rest) =>
    tokens[i].info === 'mermaid'
      ? `<Diagram source="${encodeURIComponent(tokens[i].content)}" />`
      : fence(tokens, i, ...rest);
  rules.link_open = (tokens, i, ...rest) => {
    // A target makes VitePress's router leave the link to the browser.
    if (STATIC.test(tokens[i].attrGet('href'))) tokens[i].attrSet('target', '_self');
    return link_open(tokens, i, ...rest);
  };
}

/** Indexes the description of a class or package under each section that links to it. */
function withLinkedJavadoc(source, env, markdown) {
  const html = markdown.render(source, env);
  if (env.frontmatter?.search === false) return '';
  return html.replace(/<a href="(\/javadoc\/[^"#]+)/g, (link, address) => {
    const page = fs.readFileSync(new URL(`../public${address}`, import.meta.url), 'utf8');
    const description = page.match(/<section class="(?:class|package)-description"[^]*?<\/section>/)[0];
    return description.replace(/<[^>]*>/g, ' ') + link;
  });
}

/** Drops the filler words of a question, and endings. VitePress sends this function's source to the browser. */
const processTerm = term =>
  /^(a|an|are|can|do|does|how|i|is|my|of|should|the|to|what|when|which|why)$/i.test(term)
    ? null
    : term.toLowerCase().replace(/(.{3})(ing|ions?|e[sd]?|s)$/, '$1');

export default {
  title: 'Troupe',
  description: 'Distributed systems patterns for Apache Pekko',
  outDir: '../../site',
  srcExclude: ['public/**'],
  markdown: {
    // GitHub's anchors, which the pages link to.
    anchor: { slugify: heading => heading.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, '').trim().replaceAll(' ', '-') },
    attrs: { disable: true },
    languages: ['ini'],
    languageAlias: { hocon: 'ini' },
    config: extendMarkdown,
  },
  themeConfig: {
    nav: [{ text: 'Javadoc', link: '/javadoc/index.html', target: '_self' }],
    sidebar: sidebar(),
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        _render: withLinkedJavadoc,
        miniSearch: { options: { processTerm }, searchOptions: { combineWith: 'AND' } },
      },
    },
  },
};
