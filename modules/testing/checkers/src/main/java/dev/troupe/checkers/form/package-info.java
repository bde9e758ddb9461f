/**
 * Helpers that checkers share. {@link dev.troupe.checkers.form.Fields} and {@link
 * dev.troupe.checkers.form.Values} read a workload's values. {@link dev.troupe.checkers.form.Keys}
 * removes their keys, and {@link dev.troupe.checkers.form.EachKey} checks each key separately.
 * {@link dev.troupe.checkers.form.Sketch} builds counterexamples, and {@link
 * dev.troupe.checkers.form.NamedChecker} is the base class of the scenarios' checkers.
 *
 * <p>A value of the wrong format is never skipped. It causes a {@link
 * dev.troupe.checkers.history.HistoryException} that names the operation, the field, the value and
 * what was expected.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.checkers.form;

import org.apiguardian.api.API;
