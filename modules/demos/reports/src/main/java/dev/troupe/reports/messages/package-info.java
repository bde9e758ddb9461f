/** Selects the decisive interval of a run, and draws its messages as a Lamport diagram. */
@API(status = API.Status.INTERNAL)
package dev.troupe.reports.messages;

import org.apiguardian.api.API;
