import { $, el } from './dom.js';

const TIMEOUT_MS = 30000;
const RESULT = { ariaLabel: 'Result', placeholder: 'Its result as JSON, if it has one: "text" or {"field": 1}' };

/** A template tag for paths, which percent-encodes the values. */
export const path = (texts, ...values) => String.raw({ raw: texts }, ...values.map(encodeURIComponent));

/** Returns the body of a successful response, or throws the node's error with its status. */
export async function request(target, method = 'GET', body, key) {
  const token = sessionStorage.getItem('token');
  const headers = token ? { Authorization: `Bearer ${token}` } : {};
  if (key) headers['Idempotency-Key'] = JSON.stringify(key);
  const options = { method, headers, body: JSON.stringify(body), cache: 'no-store', signal: AbortSignal.timeout(TIMEOUT_MS) };
  let response, reply;
  try {
    response = await fetch(target, options);
    reply = await response.json();
  } catch {
    throw new Error(`The node does not respond.${method === 'GET' ? '' : ' The change may have been applied.'}`);
  }
  if (response.ok) return reply;
  const message = response.status === 401 ? 'Enter a valid token at the top of the page.' : reply.error;
  const confirm = reply.needs_confirmation && (() => request(`${target}${target.includes('?') ? '&' : '?'}confirm=true`, method, body, key));
  throw Object.assign(new Error(message), { status: response.status, confirm });
}

/** A button that asks for confirmation. If `send` takes an argument, it gets what the operator enters at the prompt; a second one gets the optional second field. */
export function action(verb, subject, effect, send, prompt = 'Reason, for the record', second = RESULT) {
  const label = `${verb} ${subject}`;
  let confirm; // set once the node has said what could repeat
  async function submit(event) {
    event.preventDefault();
    $('proceed').disabled = true;
    try {
      await (confirm || send)($('reason').value, $('result').value);
      if ($('confirm').onsubmit === submit) $('dialog').close();
    } catch (error) {
      $('failure').textContent = `${label}: ${error.message}`;
      if (error.confirm && $('confirm').onsubmit === submit) {
        confirm = error.confirm;
        $('action').textContent = `${label} anyway?`;
        $('effect').textContent = 'Proceed only if its effects may be repeated.';
        $('close').focus();
      }
      $('dialog').showModal();
    }
    $('proceed').disabled = false;
    dispatchEvent(new Event('refresh'));
  }
  function open() {
    confirm = undefined;
    $('action').textContent = `${label}?`;
    $('effect').textContent = effect;
    $('failure').textContent = '';
    Object.assign($('reason'), { value: '', placeholder: prompt, ariaLabel: prompt, hidden: !send.length, required: send.length > 0 });
    Object.assign($('result'), second, { value: '', hidden: send.length < 2 });
    $('confirm').onsubmit = submit;
    $('close').onclick = () => $('dialog').close();
    $('dialog').showModal();
  }
  return el('button', { 'aria-label': label, 'data-act': encodeURIComponent(label), onclick: open }, verb);
}
