import { $, change, el } from './dom.js';
import { cluster, holds } from './cluster.js';
import { drawAnswers } from './answers.js';
import { drawLock } from './locks.js';
import { drawSagas } from './sagas.js';

const EVERY = 1000;
/** Responses with a dedicated view, recognised by a field that only they have. */
const VIEWS = { sagas: drawSagas, holders: drawLock };
let catalog = [];
let asked = 0, answered = 0;

const chosen = () => catalog[$('pattern').value];
/** A path whose last part the user can change: `/locks/{nightly}`. */
const named = pattern => pattern.question.match(/{(?!group})(.*?)}/)?.[1];

/** Fills the list of patterns once, and opens the one that this cluster demonstrates. */
export async function offerPatterns() {
  if (catalog.length) return;
  catalog = await (await fetch('patterns')).json();
  const chapters = [...new Set(catalog.map(pattern => pattern.chapter))];
  $('pattern').replaceChildren(...chapters.map(chapter => el('optgroup', { label: chapter },
    ...catalog.filter(pattern => pattern.chapter === chapter).map(pattern => el('option', { value: catalog.indexOf(pattern) }, pattern.name)))));
  $('pattern').value = Math.max(0, catalog.findIndex(pattern => pattern.name === cluster.about.pattern));
  $('pattern').addEventListener('change', open);
  $('name').addEventListener('input', ask);
  $('patterns').hidden = false;
  open();
  setInterval(() => document.hidden || answered < asked || ask(), EVERY);
}

function open() {
  const pattern = chosen();
  $('failure').textContent = pattern.failure;
  $('remedy').textContent = pattern.remedy;
  $('see-it').textContent = pattern.play;
  $('naming').hidden = !named(pattern);
  $('name').value = named(pattern) ?? '';
  change($('answers'), pattern.name, () => $('answers').replaceChildren());
  ask();
}

/** The unresponsive nodes, which would delay the other responses; none if all are unresponsive. */
function silent() {
  const names = [...cluster.nodes].filter(([, node]) => holds(node, 'pause') || holds(node, 'crash')).map(([name]) => name);
  return names.length < cluster.nodes.size ? names : [];
}

/** Draws the response, unless a newer request was sent meanwhile. */
async function ask() {
  const pattern = chosen();
  const question = ++asked;
  const query = new URLSearchParams({ pattern: pattern.name, name: $('name').value, without: silent() });
  try {
    const answers = pattern.question ? await (await fetch('answers?' + query)).json() : {};
    if (question === asked) draw(answers);
  } catch (gone) {
    // The event stream reports that the run has ended.
  }
  answered = Math.max(answered, question);
}

/** An error that all nodes return is shown once. */
function draw(answers) {
  const told = Object.values(answers);
  const there = told.some(answer => !answer.problem && Object.keys(answer).length);
  const [field, view] = Object.entries(VIEWS).find(([field]) => told.some(answer => answer[field])) ?? [];
  const why = told.find(answer => answer.problem)?.problem ?? 'these nodes do not run this pattern';
  change($('answers'), JSON.stringify([chosen().name, answers]), () => $('answers').replaceChildren(
    ...(view ? view(told.find(answer => answer[field])) : there ? drawAnswers(answers) : [el('p', { class: 'note' }, `Nothing to show: ${why}. Run its scenario to see it at work.`)])));
}
