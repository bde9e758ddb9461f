package dev.troupe.simulation.pekko;

import java.util.List;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.event.Logging;

/** Prints Pekko's log, and adds it to the run's. It is not an actor, so it adds no steps. */
final class PekkoLog extends Logging.StandardOutLogger {

  private static final long serialVersionUID = 1;
  private static final List<String> LEVELS = List.of("ERROR", "WARN", "INFO", "DEBUG"); // from 1

  private final transient Incarnation node;

  private PekkoLog(Incarnation node) {
    this.node = node;
  }

  static void subscribe(Incarnation node) {
    var events = node.classic().eventStream();
    if (events.logLevel() >= Logging.ErrorLevel()) {
      events.subscribe(new PekkoLog(node), Logging.LogEvent.class);
    }
  }

  /** The event stream tells its subscribers apart by their paths. */
  @Override
  public ActorPath path() {
    return super.path().child("simulation");
  }

  @Override
  public void $bang(Object message, ActorRef sender) {
    if (message instanceof Logging.LogEvent event
        && event.level() <= node.classic().eventStream().logLevel()) {
      String text = event.logSource() + ": " + event.message();
      if (event instanceof Logging.LogEventWithCause failed
          && failed.cause() != Logging.noCause()) {
        text += " (" + failed.cause() + ")";
      }
      System.out.println(node.node().log(LEVELS.get(event.level() - 1), text));
    }
  }
}
