package dev.troupe.cli.remote;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;

/** A node that a command asks: it says what the test wants, and remembers what it was asked. */
public final class FakeNode implements AutoCloseable {

  private final HttpServer server;
  private final Object command;
  private final List<String> asked = new ArrayList<>();
  private final List<String> idempotencyKeys = new ArrayList<>();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final Map<String, Said> answers = new TreeMap<>();

  private record Said(int status, String answer) {}

  /**
   * @param command that will ask
   * @param answer the body of each answer
   */
  public FakeNode(Object command, String answer) throws IOException {
    this.command = command;
    answers(200, answer);
    this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String method = exchange.getRequestMethod();
    asked.add((method + " " + exchange.getRequestURI() + " " + body).strip());
    idempotencyKeys.addAll(exchange.getRequestHeaders().getOrDefault("Idempotency-Key", List.of()));
    Said said = answers.getOrDefault(method, answers.get(""));
    byte[] bytes = said.answer().getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(said.status(), bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  /** From now on this is its answer. */
  public void answers(int status, String answer) {
    answersTo("", status, answer);
  }

  /** The same for one method, as PUT. */
  public void answersTo(String method, int status, String answer) {
    answers.put(method, new Said(status, answer));
  }

  /** What it was asked: method, path and body. */
  public List<String> asked() {
    return asked;
  }

  /** Returns the values of the header {@code Idempotency-Key}, as they were sent. */
  public List<String> idempotencyKeys() {
    return idempotencyKeys;
  }

  public String out() {
    return out.toString();
  }

  public String err() {
    return err.toString();
  }

  /** Runs the command against this node, and returns its exit code. */
  public int run(String... words) {
    var args = new ArrayList<>(List.of(words));
    args.add("--node");
    args.add(url());
    return runPlain(args.toArray(String[]::new));
  }

  public String url() {
    var address = server.getAddress();
    return "http://%s:%d".formatted(address.getHostString(), address.getPort());
  }

  /** Runs the command without saying which node. */
  public int runPlain(String... words) {
    return new CommandLine(command)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .setExecutionExceptionHandler(
            (e, line, parsed) -> {
              line.getErr().println(e.getMessage());
              return 2;
            })
        .execute(words);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
