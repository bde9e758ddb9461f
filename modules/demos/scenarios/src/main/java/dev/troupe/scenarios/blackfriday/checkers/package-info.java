/** One check for each of the shop's five patterns, and one for its money. */
@NullMarked
package dev.troupe.scenarios.blackfriday.checkers;

import org.jspecify.annotations.NullMarked;
