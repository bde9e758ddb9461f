/** Checkers of the timestamps that nodes assign. */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.clocks.checkers;

import org.apiguardian.api.API;
