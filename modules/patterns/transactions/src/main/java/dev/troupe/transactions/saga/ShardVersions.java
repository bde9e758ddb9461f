package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/** The versions of a {@link ShardSurvey}, as nodes of version 0.5 exchange them. */
@API(status = API.Status.INTERNAL)
public record ShardVersions(int shards, List<ShardSurvey.Version> versions) implements Wire {

  public record Request(int partition, ActorRef<ShardVersions> replyTo)
      implements ShardReports.Request {}

  /** Completes the survey of a shard that runs version 0.5. */
  public ShardSurvey addTo(ShardSurvey it) {
    return new ShardSurvey(shards, it.failing(), it.waiting(), it.page(), versions, it.outlook());
  }
}
