/**
 * The two steps of {@code scripts/test --part released-programs} that Maven cannot do: selecting
 * the tests of a release that use only the public API, and comparing their results with the list of
 * corrections.
 */
@NullMarked
package dev.troupe.released;

import org.jspecify.annotations.NullMarked;
