/**
 * <b>The nightly mailing</b>: an application of <b>Leader Election</b>, used by the scenario {@code
 * two-bosses}.
 *
 * <p><b>Problem.</b> Each customer should get one e-mail per night. An e-mail cannot be recalled,
 * and a mail server checks no fencing token.
 *
 * <p><b>How it works.</b> The leader claims the next customer through the group's log, and sends
 * the e-mail when that entry is committed. Two nodes that both consider themselves leader cannot
 * claim the same customer, because only one has a majority.
 *
 * <p><b>Not guaranteed.</b> That every customer is mailed. A leader that crashes between claiming
 * and sending skips one. The log shows the claim, and only the operator can decide whether to send
 * again.
 *
 * <p><b>Persisted.</b> The claims, in the log.
 *
 * <p><b>Trace.</b> {@code mailed}.
 */
package dev.troupe.node.mailing;
