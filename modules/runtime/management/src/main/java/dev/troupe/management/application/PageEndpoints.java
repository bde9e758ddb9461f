package dev.troupe.management.application;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.core.TroupeVersion;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.Response;
import dev.troupe.management.api.Response.Page;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The files of the live page. They contain no data: the page calls the other endpoints. */
public final class PageEndpoints {

  public static final List<Endpoint<ActorSystem<?>>> ENDPOINTS =
      List.of(
          Endpoint.probe(
              Endpoint.get(Page.class, "/live", (system, none) -> file("application.html"))),
          Endpoint.probe(
              Endpoint.get(
                  Page.class, "/live/{file}", (system, params) -> file(params.part("file")))));

  private PageEndpoints() {}

  /** Fills in the version of Troupe where a page asks for it. */
  public static String withVersion(String page) {
    return page.replace("{troupe-version}", TroupeVersion.NUMBER);
  }

  private static CompletionStage<Response> file(String name) {
    boolean isValid = name.matches("[a-z]+\\.(html|css|js)");
    try (var in =
        isValid ? PageEndpoints.class.getResourceAsStream("/dev/troupe/web/" + name) : null) {
      if (in == null) {
        throw new RequestFailed(404, "the live page has no such file");
      }
      String type = name.endsWith(".js") ? "javascript" : name.replaceFirst(".*\\.", "");
      byte[] body = withVersion(new String(in.readAllBytes(), UTF_8)).getBytes(UTF_8);
      return completedStage(new Response(200, new Page("text/" + type + "; charset=utf-8", body)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
