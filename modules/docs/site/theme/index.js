import DefaultTheme from 'vitepress/theme-without-fonts';
import { h, onMounted, ref } from 'vue';
import './style.css';

let mermaid;
let diagrams = 0;

/** Loads Mermaid's own bundle on first use, which is much faster than bundling it with the site. */
function loadMermaid() {
  return mermaid ??= new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement('script'), { src: '/mermaid.min.js', onload, onerror }));
  }).then(() => {
    const sequence = { mirrorActors: false, width: 110, actorMargin: 30, noteMargin: 14, diagramMarginX: 4 };
    window.mermaid.initialize({ startOnLoad: false, sequence });
    return window.mermaid;
  });
}

const Diagram = {
  props: ['source'],
  setup(props) {
    const svg = ref('');
    onMounted(async () => {
      const { render } = await loadMermaid();
      svg.value = (await render(`diagram-${diagrams++}`, decodeURIComponent(props.source))).svg;
    });
    return () => h('div', { class: 'diagram', innerHTML: svg.value });
  },
};

export default {
  extends: DefaultTheme,
  enhanceApp: ({ app }) => app.component('Diagram', Diagram),
};
