/** Checkers of the timestamps that nodes assign. */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.dating.checkers;

import org.apiguardian.api.API;
