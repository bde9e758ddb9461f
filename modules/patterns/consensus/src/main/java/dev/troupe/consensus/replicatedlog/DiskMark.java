package dev.troupe.consensus.replicatedlog;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.apiguardian.api.API;

/**
 * How far a member's journal has been written.
 *
 * @param identity of the journal
 * @param run random for each start of the member
 * @param start the sequence number of the last event that this run recovered
 * @param stored the sequence number of an event that is durable
 */
@API(status = API.Status.INTERNAL)
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record DiskMark(long identity, long run, long start, long stored) {

  /** Whether this run started without an event that another run of the same journal stored. */
  public boolean lacks(DiskMark other) {
    return identity == other.identity && run != other.run && start < other.stored;
  }
}
