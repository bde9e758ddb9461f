package dev.troupe.cli.journal.example;

import java.util.concurrent.CompletionStage;
import javax.net.ssl.SSLContext;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.ConnectionContext;
import org.apache.pekko.http.javadsl.model.Uri;
import org.apache.pekko.management.javadsl.PekkoManagement;

/** The examples of the management page. */
public final class Management {

  private Management() {}

  public static CompletionStage<Uri> start(ActorSystem<?> system) {
    var bound = PekkoManagement.get(system).start();
    return bound;
  }

  public static CompletionStage<Uri> startWithTls(ActorSystem<?> system, SSLContext sslContext) {
    var tls = ConnectionContext.httpsServer(sslContext);
    var bound = PekkoManagement.get(system).start(it -> it.withHttpsConnectionContext(tls));
    return bound;
  }
}
