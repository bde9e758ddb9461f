package dev.troupe.harness.cluster;

import com.typesafe.config.Config;
import dev.troupe.harness.injection.FaultyClocks;
import dev.troupe.simulation.fault.DiskCondition;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;

/** The launcher's state of one node. Used only on the loop, except for {@link #process}. */
final class Member {

  final NodeSpec node;
  final InetAddress address;
  final NodeFolder folder;
  final TraceFile trace;
  final TraceFile messages;
  final URI http;

  /** Null while the node is down. Read by the thread that closes the world, too. */
  volatile NodeProcess process;

  /** A copy of the node's clock skew, which its next incarnation starts with. */
  final FaultyClocks clocks = new FaultyClocks();

  /** The disk condition that its next incarnation starts with. */
  DiskCondition disk = DiskCondition.HEALTHY;

  /** The settings of its next start, besides those that the launcher chooses. */
  Config settings;

  boolean paused;

  /** Whether this incarnation has reported that it is ready. */
  boolean ready;

  boolean isReserved;

  /** Whether the node has reported that it joined its cluster. */
  boolean joined;

  /** When this incarnation started. */
  Duration begun;

  /** The process that exited and is waiting to be replaced; otherwise null. */
  NodeProcess ended;

  final RestartPauses pauses = new RestartPauses();

  /** Skips the events that an earlier run left in the node's files. */
  Member(NodeSpec node, InetAddress address, ClusterSpec spec) {
    this.node = node;
    this.address = address;
    this.settings = spec.extra();
    this.folder = new NodeFolder(spec.runFolder(), node.id());
    this.trace = new TraceFile(folder.trace(), node.id());
    this.messages = new TraceFile(folder.messages(), node.id());
    trace.skipToEnd();
    messages.skipToEnd();
    this.http = URI.create("http://" + address.getHostAddress() + ":" + spec.httpPort());
  }

  String id() {
    return node.id();
  }

  boolean up() {
    return process != null;
  }

  /**
   * Detaches the process, so that its exit is not treated as a failure. Null if the node is down.
   */
  NodeProcess release() {
    NodeProcess released = process;
    process = null;
    paused = false;
    ready = false;
    joined = false;
    ended = null;
    return released;
  }
}
