package dev.troupe.scenarios.application;

import static dev.troupe.harness.support.Tooling.object;

import dev.troupe.scenarios.stage.NodeApi;
import dev.troupe.workload.Reply;
import java.time.Duration;

/** The HTTP form of a call of a workload's operation, which {@link ApplicationHost} serves. */
public final class HttpCalls {
  private HttpCalls() {}

  /**
   * Returns the request of a call.
   *
   * @param argument as JSON
   */
  public static NodeApi.Question question(String operation, String argument, Duration timeout) {
    var body = object().put("argument", argument);
    return NodeApi.Question.post(operation, ApplicationHost.CALLS + operation, body)
        .within(timeout);
  }

  /** Reads its response. Any error of the HTTP server may follow the call, such as a timeout. */
  public static Reply reply(NodeApi.Reply response) {
    var otherwise =
        response instanceof NodeApi.Reply.NotSent ? Reply.Kind.NOT_SENT : Reply.Kind.UNKNOWN;
    return response
        .found()
        .map(it -> new Reply(Reply.Kind.valueOf(it.get("kind").asText()), it.get("value").asText()))
        .orElseGet(() -> new Reply(otherwise, response.reason()));
  }
}
