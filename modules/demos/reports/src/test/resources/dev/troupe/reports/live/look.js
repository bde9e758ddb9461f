// What somebody who looks would not like: text that is too faint, runs out of the page or covers other text.
(() => {
  const numbers = colour => colour.match(/[\d.]+/g).map(Number);
  const light = ([r, g, b]) => [r, g, b].map(c => c / 255).map(c => c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4)
    .reduce((sum, c, i) => sum + c * [0.2126, 0.7152, 0.0722][i], 0);
  const ground = element => {
    for (let e = element; e; e = e.parentElement) {
      const colour = numbers(getComputedStyle(e).backgroundColor);
      if (colour.length === 3 || colour[3] > 0.99) return colour;
    }
    return [255, 255, 255];
  };
  const problems = [];
  const texts = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const text = walker.currentNode, element = text.parentElement;
    if (!text.data.trim() || !element.checkVisibility() || ['SCRIPT', 'STYLE', 'title', 'OPTION'].includes(element.tagName)) continue;
    const range = document.createRange();
    range.selectNodeContents(text);
    const boxes = [...range.getClientRects()].filter(box => box.width > 1);
    const style = getComputedStyle(element);
    const svg = element instanceof SVGElement;
    if (!svg) {
      const [one, other] = [light(numbers(style.color)), light(ground(element))].sort((a, b) => b - a);
      const large = parseFloat(style.fontSize) >= 24 || parseFloat(style.fontSize) >= 18.66 && style.fontWeight >= 700;
      const contrast = (one + 0.05) / (other + 0.05);
      if (contrast < (large ? 3 : 4.5)) problems.push(`faint, ${contrast.toFixed(1)}: ${text.data.trim()}`);
    }
    const picture = element.closest('svg')?.getBoundingClientRect();
    const scrolls = element.closest('.chart, .news');
    for (const box of boxes) {
      if (!scrolls && (box.right > innerWidth + 1 || box.left < -1)) problems.push(`beyond the page: ${text.data.trim()}`);
      if (picture && (box.right > picture.right + 1 || box.left < picture.left - 1)) problems.push(`cut off: ${text.data.trim()}`);
      if (!element.closest('.news')) texts.push([box, text.data.trim(), element]);
    }
  }
  for (const [i, [a, said, one]] of texts.entries()) {
    for (const [b, other, two] of texts.slice(i + 1)) {
      const width = Math.min(a.right, b.right) - Math.max(a.left, b.left), height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      if (one !== two && width > 2 && height > 4) problems.push(`${said} covers ${other}`);
    }
  }
  for (const control of document.querySelectorAll('button, select, input, a[href]')) {
    if (!control.checkVisibility()) continue;
    const name = control.getAttribute('aria-label') ?? control.labels?.[0]?.textContent ?? control.textContent;
    if (!name.trim()) problems.push(`no name: ${control.outerHTML}`);
    if (control.tabIndex < 0) problems.push(`not to be reached by keyboard: ${name}`);
  }
  if (document.documentElement.scrollWidth > innerWidth) problems.push(`the page is wider than its window: ${document.documentElement.scrollWidth}`);
  return problems.join('\n');
})()
