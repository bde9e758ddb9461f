package dev.troupe.node.http;

import dev.troupe.management.api.Response;
import dev.troupe.management.http.EndpointServer;
import org.apache.pekko.event.LoggingAdapter;
import org.apache.pekko.http.ParsingErrorHandler;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.scaladsl.model.ErrorInfo;
import org.apache.pekko.http.scaladsl.model.StatusCode;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;

/** Responds in JSON to requests that are malformed or too long to parse. */
public final class UnreadableRequest extends ParsingErrorHandler {

  /** Pekko loads the handler as a Scala object, by this field name. */
  public static final UnreadableRequest MODULE$ = new UnreadableRequest();

  private static final int URI_TOO_LONG = 414;

  private UnreadableRequest() {}

  @Override
  public HttpResponse handle(
      StatusCode status, ErrorInfo error, LoggingAdapter log, ServerSettings settings) {
    String reason =
        status.intValue() == URI_TOO_LONG
            ? "the address: at most %d characters are allowed in a URL. A non-ASCII character takes six or more when percent-encoded"
                .formatted(settings.parserSettings().maxUriLength())
            : error.summary();
    return EndpointServer.response(Response.error(status.intValue(), reason));
  }
}
