/**
 * The decisions behind {@link dev.troupe.clusterjournal.JournalAdmin}. A {@code Survey} is what the
 * reachable nodes report, and needs no quorum. Everything else here is a function of a survey.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.clusterjournal.admin;

import org.apiguardian.api.API;
