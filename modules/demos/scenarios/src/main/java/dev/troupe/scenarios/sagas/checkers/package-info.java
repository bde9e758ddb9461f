/**
 * Checkers of the order workload: clients place orders, a saga reserves stock, charges a card and
 * ships a parcel, or compensates those steps.
 *
 * <p>{@link dev.troupe.scenarios.sagas.checkers.NoParcelWithoutPayment} and {@link
 * dev.troupe.scenarios.sagas.checkers.NoPaymentWithoutParcel}: payments and parcels match. {@link
 * dev.troupe.scenarios.sagas.checkers.EveryOrderEnds}: every order finishes, and its effects match
 * its state. {@link dev.troupe.scenarios.sagas.checkers.EachEffectOnce}: retries take effect once,
 * and stock is conserved. {@link dev.troupe.scenarios.sagas.checkers.NothingAcknowledgedIsLost}: an
 * accepted order stays known.
 *
 * <p><b>Format.</b> {@code place} with {@code {"order":"c1/17","item":"anvil","count":2}}; {@code
 * read-shop}, made when the shop is idle, whose {@code ok} has {@code
 * {"orders":[{"order":"c1/17","state":"completed"}],
 * "shelves":[{"item":"anvil","initial":100,"left":98}],
 * "effects":[{"kind":"reserved","order":"c1/17","item":"anvil","amount":2},
 * {"kind":"charged","order":"c1/17","item":"","amount":9800}]}}. Kinds are {@code reserved}, {@code
 * released} and {@code shipped} (amounts are pieces of the item), {@code charged} and {@code
 * refunded} (cents, no item), each in the order of the resource that did it. States are {@code
 * running}, {@code compensating}, {@code completed}, {@code compensated}, {@code parked}, {@code
 * abandoned}. The last read is checked.
 *
 * <p><b>Not checked.</b> Whether an order should have been rejected: a shop may be out of stock.
 *
 * <p><b>Errors.</b> {@link dev.troupe.checkers.history.HistoryException} for other formats.
 *
 * <p><b>Sources.</b> Garcia-Molina, Salem, "Sagas" (SIGMOD 1987), §2: all of a saga takes effect,
 * or compensations amend what did.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.sagas.checkers;

import org.apiguardian.api.API;
