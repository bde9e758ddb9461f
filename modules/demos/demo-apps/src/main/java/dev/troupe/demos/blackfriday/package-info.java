/**
 * A small shop that is built from the extensions. Its carts are in the replicated store, and its
 * checkout is a saga. Begin with {@code Shop}.
 */
@NullMarked
package dev.troupe.demos.blackfriday;

import org.jspecify.annotations.NullMarked;
