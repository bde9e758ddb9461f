package dev.troupe.reports.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Chromium without a window, driven by its DevTools protocol. */
public final class Browser implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Process process;
  private final HttpClient http = HttpClient.newHttpClient();
  private final WebSocket socket;
  private final AtomicInteger asked = new AtomicInteger();
  private final Map<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();

  /** Where it is on this machine. */
  public static Optional<Path> program() {
    return Stream.of("chromium", "chromium-browser", "google-chrome")
        .map(name -> Path.of("/usr/bin", name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /**
   * @param profile a folder for what it writes
   */
  public Browser(Path profile) throws Exception {
    process =
        new ProcessBuilder(
                program().orElseThrow().toString(),
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--hide-scrollbars",
                "--no-first-run",
                "--disable-background-networking",
                "--remote-debugging-port=0",
                "--window-size=1200,1500",
                "--user-data-dir=" + profile,
                "about:blank")
            .redirectErrorStream(true)
            .start();
    URI tab = URI.create(tab(port()));
    socket = http.newWebSocketBuilder().buildAsync(tab, new Listening()).get(60, TimeUnit.SECONDS);
  }

  /** Opens a page, and reloads it if it is already shown. */
  public void open(URI page) throws Exception {
    ask("Page.navigate", Map.of("url", "about:blank"));
    ask("Page.navigate", Map.of("url", page.toString()));
  }

  /** From now on pages are seen so. */
  public void seen(int width, boolean dark) throws Exception {
    ask(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", width < 700));
    var feature = Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light");
    ask("Emulation.setEmulatedMedia", Map.of("features", List.of(feature)));
  }

  /** What somebody who looks at the page would not like; empty when all is well. */
  public String faults() throws Exception {
    try (InputStream look = Browser.class.getResourceAsStream("look.js")) {
      return value(new String(look.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  private int port() throws IOException {
    var lines =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      if (line.contains("DevTools listening on ")) {
        return URI.create(line.substring(line.indexOf("ws://"))).getPort();
      }
    }
    throw new IOException("the browser has ended");
  }

  private String tab(int port) throws Exception {
    var list = HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d/json".formatted(port)));
    JsonNode tabs = JSON.readTree(http.send(list.build(), BodyHandlers.ofString()).body());
    return tabs.get(0).get("webSocketDebuggerUrl").asText();
  }

  private final class Listening implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
      text.append(part);
      if (last) {
        try {
          JsonNode message = JSON.readTree(text.toString());
          var answer = answers.remove(message.path("id").asInt(-1));
          if (answer != null) {
            answer.complete(message.path("result"));
          }
        } catch (IOException e) {
          throw new AssertionError(e);
        }
        text.setLength(0);
      }
      from.request(1);
      return null;
    }
  }

  private JsonNode ask(String method, Map<String, Object> parameters) throws Exception {
    int id = asked.incrementAndGet();
    var answer = new CompletableFuture<JsonNode>();
    answers.put(id, answer);
    socket.sendText(
        JSON.writeValueAsString(Map.of("id", id, "method", method, "params", parameters)), true);
    return answer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  /** The value of an expression in the page. */
  public String value(String script) throws Exception {
    return ask("Runtime.evaluate", Map.of("expression", "String(" + script + ")"))
        .at("/result/value")
        .asText();
  }

  /** Waits until the expression is true. */
  public void until(String script) throws Exception {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!value(script).equals("true")) {
      if (System.nanoTime() > end) {
        throw new AssertionError(
            "never true: %s; the page says: %s"
                .formatted(script, value("document.body.innerText")));
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  /** Clicks the button with this label. */
  public void click(String label) throws Exception {
    String button = "document.querySelector('button[aria-label=\"%s\"]')".formatted(label);
    until(button + " !== null && !%s.disabled".formatted(button));
    value(button + ".click()");
  }

  /** A picture of what a window shows. */
  public void picture(Path file) throws Exception {
    JsonNode picture = ask("Page.captureScreenshot", Map.of("format", "png"));
    Files.write(file, Base64.getDecoder().decode(picture.get("data").asText()));
  }

  @Override
  public void close() throws Exception {
    process.descendants().forEach(ProcessHandle::destroy);
    process.destroy();
    process.waitFor(10, TimeUnit.SECONDS);
    http.shutdownNow(); // close() waits for the WebSocket, which may never end once Chromium exits
  }
}
