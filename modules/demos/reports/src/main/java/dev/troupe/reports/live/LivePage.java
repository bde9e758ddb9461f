package dev.troupe.reports.live;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.troupe.harness.recording.Marks;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.world.World;
import dev.troupe.harness.world.WorldException;
import dev.troupe.reports.live.ManualFaults.Click;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves the live page, for one world at a time. See the package documentation. */
public final class LivePage implements AutoCloseable {

  /**
   * The description of a world for the page.
   *
   * @param title the page's title
   * @param group the group whose leader the lanes show; empty if there is none
   * @param addresses each node's HTTP address
   * @param marks how events are drawn, and which are omitted
   * @param pattern the pattern that the page opens first; empty for any
   * @param dashboard present if the nodes run an application
   * @param byHand absent if the page is read-only
   */
  public record About(
      String title,
      String group,
      Map<String, URI> addresses,
      Marks marks,
      String pattern,
      Optional<Dashboard> dashboard,
      Optional<ByHand> byHand) {}

  /**
   * What the user can do besides injecting faults.
   *
   * @param script writes the clicked faults as a script
   * @param play the command that runs that script
   * @param traffic switches the clients on or off, on the world's loop; absent without clients
   */
  public record ByHand(
      Function<List<Fault>, String> script, String play, Optional<Consumer<Boolean>> traffic) {

    private void switchTraffic(boolean on) {
      traffic
          .orElseThrow(() -> new IllegalArgumentException("this demo has no traffic"))
          .accept(on);
    }
  }

  private static final int MAX_BYTES = 10_000;

  /** How often a stream checks that its world is still the current one. */
  private static final Duration ALIVE = Duration.ofMillis(200);

  /** How long to wait for pages to receive the last messages. */
  private static final Duration FAREWELL = Duration.ofMillis(300);

  private final List<Pattern> catalog;
  private final NodeQueries answers = new NodeQueries();
  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final String token;
  private volatile ShownWorld shown;

  private LivePage(List<Pattern> catalog) throws IOException {
    this.catalog = catalog;
    byte[] random = new byte[16];
    new SecureRandom().nextBytes(random);
    this.token = HexFormat.of().formatHex(random);
    this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/", this::answer);
  }

  /**
   * Starts serving on a free port.
   *
   * @param catalog the patterns that the page can show
   */
  public static LivePage open(List<Pattern> catalog) {
    try {
      var page = new LivePage(catalog);
      page.server.start();
      return page;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot listen on any port of the loopback address", e);
    }
  }

  /** Switches the page to this world. Updates are sent only while the world's loop runs. */
  public void show(World world, About about) {
    ShownWorld before = shown;
    shown = new ShownWorld(world, about, answers);
    if (before != null) {
      before.end();
    }
  }

  /** Sets the status line. Thread-safe. */
  public void say(String line) {
    ShownWorld now = shown;
    if (now != null) {
      now.say(line);
    }
  }

  private String host() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Returns the page's URL, including the token that permits injecting faults. */
  public URI address() {
    return URI.create("http://%s/#%s".formatted(host(), token));
  }

  private void answer(HttpExchange request) throws IOException {
    try (request) {
      var headers = request.getRequestHeaders();
      String origin = headers.getFirst("Origin");
      String path = request.getRequestURI().getPath();
      if (!host().equals(headers.getFirst("Host"))
          || origin != null && !origin.equals("http://" + host())) {
        Web.say(request, 403, "this page is served only at http://%s/".formatted(host()));
      } else if (request.getRequestMethod().equals("GET") && Web.isFile(path)) {
        Web.file(request, path);
      } else if (shown == null) {
        Web.say(request, 503, "nothing runs yet");
      } else {
        answer(request, path, shown);
      }
    }
  }

  private void answer(HttpExchange request, String path, ShownWorld now) throws IOException {
    switch (request.getRequestMethod() + " " + path) {
      case "GET /events" -> events(request, now);
      case "GET /patterns" -> json(request, catalog);
      case "GET /answers" -> ask(request, now);
      case "GET /script" ->
          reply(request, now, () -> byHand(now).script().apply(now.hand.faults()));
      case "POST /clicks" -> click(request, now);
      default ->
          Web.say(request, 404, "there is no %s %s".formatted(request.getRequestMethod(), path));
    }
  }

  private static void json(HttpExchange request, Object body) throws IOException {
    Web.send(request, 200, "application/json", JSON.writeValueAsBytes(body));
  }

  /**
   * Queries all nodes for the state of a pattern: {@code ?pattern=Distributed+Lock&name=nightly}.
   * {@code &without=node-1,node-2} skips these nodes.
   */
  private void ask(HttpExchange request, ShownWorld now) throws IOException {
    Map<String, String> query = Web.query(request);
    String name = query.getOrDefault("pattern", "");
    var asked = catalog.stream().filter(pattern -> pattern.name().equals(name)).findFirst();
    if (asked.isEmpty() || asked.get().question().isEmpty()) {
      Web.say(request, 404, "the nodes have no view for the pattern '%s'".formatted(name));
      return;
    }
    String of = query.getOrDefault("name", "");
    String question = NodeQueries.question(asked.get(), of, now.about.group());
    var nodes = new TreeMap<>(now.about.addresses());
    nodes.keySet().removeAll(List.of(query.getOrDefault("without", "").split(",")));
    json(request, answers.ask(nodes, question));
  }

  private static ByHand byHand(ShownWorld now) {
    return now.about
        .byHand()
        .orElseThrow(
            () -> new IllegalArgumentException("this page is read-only while a scenario runs"));
  }

  private void click(HttpExchange request, ShownWorld now) throws IOException {
    byte[] given =
        ("" + request.getRequestHeaders().getFirst("Authorization"))
            .getBytes(StandardCharsets.UTF_8);
    byte[] expected = ("Bearer " + token).getBytes(StandardCharsets.UTF_8);
    if (!MessageDigest.isEqual(given, expected)) {
      Web.say(request, 403, "open the full address that was printed, including the part after #");
      return;
    }
    Click click;
    try (InputStream body = request.getRequestBody()) {
      click = JSON.readValue(body.readNBytes(MAX_BYTES), Click.class);
    } catch (JsonProcessingException e) {
      Web.say(request, 400, "not a click: " + e.getOriginalMessage());
      return;
    }
    if (click == null) {
      Web.say(request, 400, "not a click: null");
      return;
    }
    reply(
        request,
        now,
        () -> {
          ByHand byHand = byHand(now);
          switch (click.act()) {
            case "traffic-on" -> byHand.switchTraffic(true);
            case "traffic-off" -> byHand.switchTraffic(false);
            default -> now.hand.obey(click);
          }
          return "";
        });
  }

  /** Runs the request on the world's loop. */
  private static void reply(HttpExchange request, ShownWorld now, Supplier<String> task)
      throws IOException {
    var done = CompletableFuture.supplyAsync(task, now.world::post);
    try {
      Web.say(request, 200, done.get(10, TimeUnit.SECONDS));
    } catch (ExecutionException e) {
      boolean wrong =
          e.getCause() instanceof IllegalArgumentException
              || e.getCause() instanceof WorldException;
      Web.say(request, wrong ? 400 : 500, "" + e.getCause().getMessage());
    } catch (TimeoutException e) {
      Web.say(request, 503, "the cluster is busy; the action may still be applied");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The stream ends with the world. The browser then reconnects and gets the next one. */
  private static void events(HttpExchange request, ShownWorld now) throws IOException {
    request.getResponseHeaders().set("Content-Type", "text/event-stream");
    request.getResponseHeaders().set("Cache-Control", "no-store");
    request.sendResponseHeaders(200, 0);
    BlockingQueue<String> messages = now.feed.open(now.world.traceMicros());
    try (var out = request.getResponseBody()) {
      out.write("retry: 300\n".getBytes(StandardCharsets.UTF_8));
      while (true) {
        String message = messages.poll(ALIVE.toMillis(), TimeUnit.MILLISECONDS);
        if (message != null) {
          out.write("data: %s\n\n".formatted(message).getBytes(StandardCharsets.UTF_8));
          out.flush();
        } else if (now.isOver() || !now.feed.isSubscribed(messages)) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      now.feed.close(messages);
    }
  }

  /** Waits briefly for open pages to receive their last messages. */
  @Override
  public void close() {
    if (shown != null) {
      long end = System.nanoTime() + FAREWELL.toNanos();
      while (!shown.feed.isDrained() && System.nanoTime() < end) {
        LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
      }
      shown.end();
    }
    server.stop(0);
    answers.close();
    threads.shutdownNow();
  }
}
