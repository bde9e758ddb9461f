/** Draws the calls of a counterexample, with one lane per process. */
@API(status = API.Status.INTERNAL)
package dev.troupe.reports.calls;

import org.apiguardian.api.API;
