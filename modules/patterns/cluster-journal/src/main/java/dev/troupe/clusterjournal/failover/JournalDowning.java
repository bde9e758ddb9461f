package dev.troupe.clusterjournal.failover;

import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.core.settings.Keys;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.DowningProvider;
import org.apiguardian.api.API;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * The downing provider whose decisions are committed by the cluster journal. Switch it on with
 * {@code include required(classpath("troupe-failover.conf"))}.
 */
@API(status = API.Status.STABLE)
public final class JournalDowning extends DowningProvider {

  /** Lets Distributed Data see a removal before the shard coordinator writes to all members. */
  private static final FiniteDuration MARGIN = FiniteDuration.create(100, TimeUnit.MILLISECONDS);

  private final ActorSystem system;

  /**
   * Called by Pekko.
   *
   * @throws dev.troupe.core.settings.SettingsException if the cluster journal is not configured
   */
  public JournalDowning(ActorSystem system) {
    this.system = system;
    var keys = new Keys(system.settings().config());
    String nodes = ClusterJournalSettings.PATH + ".nodes";
    if (keys.texts(nodes).isEmpty()) {
      throw keys.refuse(
          nodes, "list the journal's nodes, without which troupe-failover.conf can down no member");
    }
  }

  @Override
  public FiniteDuration downRemovalMargin() {
    FiniteDuration configured = Cluster.get(system).settings().DownRemovalMargin();
    return configured.max(MARGIN);
  }

  /**
   * The journal starts the real actor, because Pekko Cluster starts before the journal can. Without
   * any, Pekko would log that members must be downed by hand.
   */
  @Override
  public Option<Props> downingActorProps() {
    return Option.apply(Props.empty());
  }
}
