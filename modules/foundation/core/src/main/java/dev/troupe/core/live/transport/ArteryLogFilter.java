package dev.troupe.core.live.transport;

import java.time.Duration;
import java.util.Set;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.event.EventStream;
import org.apache.pekko.event.slf4j.Slf4jLoggingFilter;
import org.apiguardian.api.API;

/** Limits the warnings that Artery logs for each message of a downed node's backlog. */
@API(status = API.Status.INTERNAL)
public final class ArteryLogFilter extends Slf4jLoggingFilter {

  static final int MAX_WARNINGS = 10;

  private static final long WINDOW_NANOS = Duration.ofSeconds(10).toNanos();
  private static final Set<String> LIMITED =
      Set.of(
          "org.apache.pekko.remote.artery.ArteryTransport",
          "org.apache.pekko.remote.artery.compress.InboundActorRefCompression",
          "org.apache.pekko.remote.artery.compress.InboundManifestCompression");

  private long windowStart;
  private long warnings;

  /** Called by Pekko. */
  public ArteryLogFilter(ActorSystem.Settings settings, EventStream events) {
    super(settings, events);
  }

  @Override
  public boolean isWarningEnabled(Class<?> logClass, String source) {
    return super.isWarningEnabled(logClass, source)
        && (!LIMITED.contains(logClass.getName()) || permits(System.nanoTime()));
  }

  synchronized boolean permits(long now) {
    if (warnings == 0 || now - windowStart >= WINDOW_NANOS) {
      windowStart = now;
      warnings = 0;
    }
    return ++warnings <= MAX_WARNINGS;
  }
}
