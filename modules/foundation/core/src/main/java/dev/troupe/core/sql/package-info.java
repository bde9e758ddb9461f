/**
 * The only code that opens connections and runs statements, so that none waits indefinitely.
 *
 * <p>Troupe's own transactions use a {@link dev.troupe.core.sql.Database}. In a transaction of the
 * application, {@link dev.troupe.core.sql.Sql#runWithin} limits Troupe's statement alone.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.troupe.core.sql;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
