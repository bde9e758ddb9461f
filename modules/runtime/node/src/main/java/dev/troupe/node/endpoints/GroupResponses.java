package dev.troupe.node.endpoints;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.MembersChanged;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Overloaded;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.SessionExpired;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.SessionOpened;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Transferred;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Unknown;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.management.api.Response;

/** Converts a Raft group's rejections and unknown outcomes to HTTP responses. */
final class GroupResponses {

  private GroupResponses() {}

  static Response otherwise(Reply reply) {
    return switch (reply) {
      case NotLeader(long id, var leader) ->
          Response.error(503, "no leader is known: nothing was done, try again");
      case Overloaded(long id, long entries, long bytes) ->
          Response.error(
              429,
              "%d requests wait for a majority here: nothing was done, try again later"
                  .formatted(entries));
      case SessionExpired(long id, long session) ->
          Response.error(
              410,
              "session %d or its cached response has expired: this request was not applied, but an earlier attempt may have been; open a new session"
                  .formatted(session));
      case Unknown(long id, String reason) ->
          Response.error(
              504,
              reason
                  + ": it may have been done, or may yet be; with a session, repeat it as it is");
      case Refused refused -> Response.error(refused.lasting() ? 409 : 503, refused.why());
      case Applied other -> unfit(other);
      case Value other -> unfit(other);
      case SessionOpened other -> unfit(other);
      case MembersChanged other -> unfit(other);
      case Transferred other -> unfit(other);
      case Status other -> unfit(other);
    };
  }

  private static Response unfit(Reply reply) {
    throw new IllegalStateException("the group's reply does not match the request: " + reply);
  }
}
