/**
 * What a run has recorded: its history, trace events, messages and faults. Reports are built from
 * it.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.harness.recording;

import org.apiguardian.api.API;
