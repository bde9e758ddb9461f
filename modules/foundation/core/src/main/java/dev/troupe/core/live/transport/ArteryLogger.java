package dev.troupe.core.live.transport;

import java.util.regex.Pattern;
import org.apache.pekko.event.Logging;
import org.apache.pekko.event.slf4j.Slf4jLogger;
import org.apiguardian.api.API;
import scala.PartialFunction;
import scala.runtime.BoxedUnit;

/**
 * Pekko's logger for SLF4J, except that Artery's lines about a peer that is not running go to
 * DEBUG. Every start and deploy has them, and Troupe says when an absence matters. Other causes,
 * such as a rejected certificate, stay warnings. Pekko offers only the text to tell them apart.
 *
 * <p>So do Pekko Management's lines for each failed probe of the journal, whose check logs its own
 * changes.
 */
@API(status = API.Status.INTERNAL)
public final class ArteryLogger extends Slf4jLogger {
  private static final Pattern ROUTINE =
      Pattern.compile(
          "(\\[outbound connection to|Outbound [a-z ]+ stream to) \\[.*"
              + "(Connection refused|Connection reset|The connection has been aborted).*"
              + "|Association to \\[.*] has been stopped\\..*"
              + "|Check \\[.*] failed: .*(Readiness|Liveness) check troupe-journal: .*");

  @Override
  public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
    super.aroundReceive(
        receive,
        message instanceof Logging.LogEvent it && isRoutine(it)
            ? new Logging.Debug(it.logSource(), it.logClass(), it.message())
            : message);
  }

  static boolean isRoutine(Logging.LogEvent event) {
    return !(event instanceof Logging.Error)
        && event.logClass().getName().startsWith("org.apache.pekko.")
        && event.message() instanceof String text
        && ROUTINE.matcher(text).matches();
  }
}
