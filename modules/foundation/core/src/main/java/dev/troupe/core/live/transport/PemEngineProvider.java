package dev.troupe.core.live.transport;

import com.typesafe.config.Config;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.trace.Trace;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.apiguardian.api.API;
import scala.Option;

/**
 * Mutual TLS for {@code troupe-tls.conf}. Unlike Pekko's provider for PEM files, it checks them at
 * startup and keeps the last usable keys. A peer is authorized by its certificate's CA alone.
 */
@API(status = API.Status.INTERNAL)
public final class PemEngineProvider implements SSLEngineProvider {

  private volatile PemKeys keys;

  /** Called by Pekko, whose start fails if the files are unusable. */
  public PemEngineProvider(ActorSystem system) {
    Config config = system.settings().config();
    keys = PemKeys.read(config);
    var trace = Monitoring.get(Adapter.toTyped(system));
    system
        .scheduler()
        .scheduleWithFixedDelay(
            Duration.ZERO,
            new Keys(config).duration("troupe.cluster.tls.reload-interval", Duration.ofMillis(100)),
            () -> reload(config, trace),
            system.dispatchers().lookup("pekko.actor.default-blocking-io-dispatcher"));
  }

  private void reload(Config config, Trace trace) {
    try {
      PemKeys previous = keys;
      keys = PemKeys.read(config);
      if (!keys.chain().equals(previous.chain())) {
        trace.emit("certificate-rotated", "expiry", keys.expiry());
      }
    } catch (RuntimeException e) {
      trace.emit("certificate-unusable", "expiry", keys.expiry(), "reason", e.getMessage());
    }
    long seconds = Duration.between(Instant.now(), keys.expiry()).toSeconds();
    trace.measure("certificate-status", "seconds", seconds);
  }

  @Override
  public SSLEngine createServerSSLEngine(String host, int port) {
    SSLEngine engine = engine(false);
    engine.setNeedClientAuth(true);
    return engine;
  }

  @Override
  public SSLEngine createClientSSLEngine(String host, int port) {
    return engine(true);
  }

  private SSLEngine engine(boolean isClient) {
    SSLEngine engine = keys.context().createSSLEngine();
    engine.setUseClientMode(isClient);
    engine.setEnabledProtocols(new String[] {"TLSv1.3"});
    return engine;
  }

  @Override
  public Option<Throwable> verifyClientSession(String host, SSLSession session) {
    return Option.empty();
  }

  @Override
  public Option<Throwable> verifyServerSession(String host, SSLSession session) {
    return Option.empty();
  }
}
