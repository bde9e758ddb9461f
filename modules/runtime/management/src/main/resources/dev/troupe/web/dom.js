export const $ = id => document.getElementById(id);

const SVG = ['svg', 'g', 'rect', 'path', 'text', 'title', 'line'];

/** An element with these attributes and children; text stays text. */
export function el(name, attributes = {}, ...children) {
  const made = SVG.includes(name) ? document.createElementNS('http://www.w3.org/2000/svg', name) : document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (key.startsWith('on')) made.addEventListener(key.slice(2), value);
    else if (value === true) made.setAttribute(key, '');
    else if (value !== false) made.setAttribute(key, value);
  }
  made.append(...children);
  return made;
}

/** Redraws only what has changed: a button that is replaced loses the focus. */
export function change(parent, key, make) {
  if (parent.dataset.key === key) return;
  const focused = parent.contains(document.activeElement) ? document.activeElement.dataset.act : null;
  parent.dataset.key = key;
  make();
  if (focused) (parent.querySelector(`[data-act="${focused}"]`) ?? parent.querySelector('button'))?.focus();
}
