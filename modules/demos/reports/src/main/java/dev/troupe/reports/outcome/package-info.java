/** The verdicts of a scenario, as values, as JSON and as text for a terminal. */
@API(status = API.Status.INTERNAL)
package dev.troupe.reports.outcome;

import org.apiguardian.api.API;
