package dev.troupe.benchmarks.peers.membership;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The process of one member, and the changes that it has printed, with their time of arrival. */
final class Member implements AutoCloseable {

  private record Event(long nanos, Change change, String subject) {}

  private final String name;
  private final Process process;
  private final List<Event> events = new CopyOnWriteArrayList<>();
  private final Set<String> alive = ConcurrentHashMap.newKeySet();

  private Member(String name, Process process) {
    this.name = name;
    this.process = process;
  }

  static Member observe(String name, Process process) {
    var member = new Member(name, process);
    Thread.ofPlatform().daemon().start(member::readOutput);
    return member;
  }

  private void readOutput() {
    try (var output = process.inputReader(UTF_8)) {
      for (String line; (line = output.readLine()) != null; ) {
        onLine(System.nanoTime(), line);
      }
    } catch (IOException killed) {
      alive.clear();
    }
  }

  private void onLine(long nanos, String line) {
    for (Change change : Change.values()) {
      int index = line.indexOf(change.label());
      if (index >= 0) {
        String subject = line.substring(index + change.label().length()).split(" ", 2)[0];
        events.add(new Event(nanos, change, subject));
        if (change == Change.JOINED) {
          alive.add(subject);
        } else if (change == Change.FAILED) {
          alive.remove(subject);
        }
      }
    }
    if (line.contains(" ERROR ") || line.startsWith("==> Error")) {
      System.err.println(name + ": " + line);
    }
  }

  String name() {
    return name;
  }

  Process process() {
    return process;
  }

  /** Returns the number of live members in this one's view. Fails if its process has exited. */
  int viewSize() {
    if (!process.isAlive()) {
      throw new IllegalStateException("%s has exited with %d".formatted(name, process.exitValue()));
    }
    return alive.size();
  }

  /** Returns the {@code nanoTime} at which it first reported this change, after {@code since}. */
  Optional<Long> firstReport(Change change, Member subject, long since) {
    return events.stream()
        .filter(it -> it.change() == change && it.subject().equals(subject.name))
        .map(Event::nanos)
        .filter(nanos -> nanos - since >= 0)
        .findFirst();
  }

  /** Sends a signal, such as {@code STOP}. */
  void signal(String signal) throws IOException, InterruptedException {
    run("bash", "-c", "kill -%s %d".formatted(signal, process.pid()));
  }

  static void run(String... command) throws IOException, InterruptedException {
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException("%s failed: %s".formatted(String.join(" ", command), output.strip()));
    }
  }

  /** Kills the process with SIGKILL, and waits for its exit. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
