/** The list of the workloads that the scripts in {@code conf/scenarios} name. */
@NullMarked
package dev.troupe.scenarios.builtin;

import org.jspecify.annotations.NullMarked;
