/**
 * Keeps the extensions answering under overload. Each request of the application passes an {@link
 * dev.troupe.core.admission.Admission}, and then waits on its own node until a window lets it be
 * sent. Waiting there costs no other node anything, and a request that was never sent had no
 * effect.
 */
@NullMarked
package dev.troupe.core.admission;

import org.jspecify.annotations.NullMarked;
