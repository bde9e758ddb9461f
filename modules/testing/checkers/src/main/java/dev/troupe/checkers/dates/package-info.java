/** Checkers of the timestamps that nodes assign. */
@API(status = API.Status.INTERNAL)
package dev.troupe.checkers.dates;

import org.apiguardian.api.API;
