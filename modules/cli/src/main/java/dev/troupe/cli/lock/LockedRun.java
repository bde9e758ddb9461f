package dev.troupe.cli.lock;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.troupe.cli.remote.Credentials;
import dev.troupe.cli.remote.NodeClient.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Runs a command under a lock, and releases the lock when all of its processes have exited. */
public final class LockedRun {

  /** How long one request waits for the lock. */
  private static final Duration LONG_POLL = Duration.ofSeconds(5);

  /** The time between SIGTERM and SIGKILL; a third of the TTL if that is less. */
  private static final Duration MAX_GRACE = Duration.ofSeconds(5);

  private static final Duration RETRY_DELAY = Duration.ofMillis(200);
  private static final Duration LEASE_CHECK = Duration.ofMillis(100);

  /** The launcher changes these for Java, and saves the caller's values under this prefix. */
  private static final List<String> CHANGED_BY_LAUNCHER = List.of("JAVA_HOME", "LC_ALL");

  private static final String SAVED = "TROUPE_CALLER_";

  private final NodeFailover nodes;
  private final String lock;
  private final Duration ttl;
  private final Duration grace;
  private final PrintWriter err;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile RemoteLease lease;
  private ProcessTree processes;

  /**
   * Prepares a run.
   *
   * @param lock the lock's HTTP path
   */
  LockedRun(NodeFailover nodes, String lock, Duration ttl, PrintWriter err) {
    this.nodes = nodes;
    this.lock = lock;
    this.ttl = ttl;
    this.grace = Collections.min(List.of(MAX_GRACE, ttl.dividedBy(3)));
    this.err = err;
  }

  /**
   * Acquires the lock, runs the command, and returns the exit code.
   *
   * @param wait how long to wait for the lock; null to wait indefinitely
   */
  int run(List<String> command, Duration wait) throws InterruptedException {
    long startedAt = System.nanoTime();
    Reply reply = grantLease();
    if (!reply.isOk()) {
      return failed(reply);
    }
    // The hook stays: it cannot be removed once a signal has arrived, and it stops only once.
    Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "release-lock"));
    try {
      reply = acquire(wait, startedAt);
      return reply.isOk() ? execute(command, reply.body().path("token").asText()) : failed(reply);
    } finally {
      stop();
    }
  }

  private static String owner() {
    return "%s, process %d"
        .formatted(System.getProperty("user.name"), ProcessHandle.current().pid());
  }

  private Reply grantLease() {
    // The former name of ttl also reaches nodes that are not upgraded yet.
    var request =
        JsonNodeFactory.instance.objectNode().put("owner", owner()).put("millis", ttl.toMillis());
    long sentAt = System.nanoTime();
    Reply reply = nodes.send(node -> node.post("/leases", request));
    if (reply.isOk()) {
      lease = new RemoteLease(nodes, reply.body().path("lease").asLong(), ttl, sentAt);
    }
    return reply;
  }

  /** Keeps waiting through outages, with a new lease if the old one expired during one. */
  private Reply acquire(Duration wait, long startedAt) throws InterruptedException {
    String position = "stay=true";
    while (true) {
      Duration left = wait == null ? LONG_POLL : wait.minusNanos(System.nanoTime() - startedAt);
      String target =
          "%s?wait=%dms&%s".formatted(lock, Math.clamp(left.toMillis(), 0, pollMillis()), position);
      var claim =
          JsonNodeFactory.instance.objectNode().put("lease", lease.id()).put("note", owner());
      Reply reply = nodes.trySend(node -> node.put(target, claim));
      boolean queued = reply.body().has("ticket");
      if (queued) {
        position = "ticket=" + reply.body().path("ticket").asText();
      }
      boolean leaseEnded = !queued && reply.status() == 409 && lease.isGone();
      boolean transientFailure = reply.status() == 429 || reply.status() >= 503;
      if (!(queued || leaseEnded || transientFailure) || !left.isPositive()) {
        return reply;
      }
      if (stopped.await(queued ? 0 : RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS)) {
        return reply;
      }
      if (leaseEnded && regrant()) {
        position = "stay=true";
      }
    }
  }

  private long pollMillis() {
    return Math.min(LONG_POLL.toMillis(), ttl.toMillis() / 3);
  }

  private boolean regrant() {
    try {
      return grantLease().isOk();
    } catch (UncheckedIOException unreachable) {
      return false;
    }
  }

  private int execute(List<String> command, String token) throws InterruptedException {
    var builder = new ProcessBuilder(command).inheritIO();
    restoreCallersEnvironment(builder.environment());
    Credentials.SECRET_VARIABLES.forEach(builder.environment()::remove);
    builder.environment().put("TROUPE_TOKEN", token);
    Optional<ProcessTree> started;
    try {
      started = lease.renewIfShorterThan(grace.multipliedBy(2)) ? start(builder) : Optional.empty();
    } catch (IOException e) {
      err.println("troupe: cannot start the command: " + e.getMessage());
      return 2;
    }
    if (started.isEmpty()) {
      err.println("troupe: the lock was lost before the command could start");
      return 1;
    }
    return supervise(started.get());
  }

  private int supervise(ProcessTree tree) throws InterruptedException {
    boolean explained = false;
    while (!tree.awaitExit(LEASE_CHECK)) {
      if (lease.remaining().compareTo(grace.plus(LEASE_CHECK)) <= 0) {
        err.println("troupe: the lock's lease could not be renewed: terminating the command");
        return 1;
      }
      if (tree.hasCommandExited() && !explained && stopped.getCount() > 0) {
        err.println("troupe: holding the lock until the command's background processes exit");
        explained = true;
      }
    }
    return tree.exitCode();
  }

  /** A saved value starts with "="; an empty one means that the variable was not set. */
  public static void restoreCallersEnvironment(Map<String, String> environment) {
    for (String name : CHANGED_BY_LAUNCHER) {
      String saved = environment.remove(SAVED + name);
      if (saved != null) {
        environment.compute(name, (key, changed) -> saved.isEmpty() ? null : saved.substring(1));
      }
    }
  }

  private synchronized Optional<ProcessTree> start(ProcessBuilder builder) throws IOException {
    if (stopped.getCount() > 0) {
      processes = new ProcessTree(builder);
    }
    return Optional.ofNullable(processes);
  }

  /** Terminates what still runs, and only then releases the lock. */
  private synchronized void stop() {
    if (stopped.getCount() == 0) {
      return;
    }
    stopped.countDown();
    try {
      if (processes != null) {
        processes.terminate(grace);
      }
      if (!lease.revoke()) {
        err.println(
            "troupe: no node confirmed the release. The lock is released when its lease expires, within %d ms"
                .formatted(ttl.toMillis()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private int failed(Reply reply) {
    if (stopped.getCount() > 0) {
      err.println("troupe: " + reply.error());
    }
    return 1;
  }
}
