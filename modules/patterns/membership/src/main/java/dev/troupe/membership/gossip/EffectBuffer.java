package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Effect.Report;
import dev.troupe.membership.gossip.Effect.Send;
import dev.troupe.membership.gossip.Gossip.Plain;
import dev.troupe.membership.gossip.Gossip.Traffic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** Collects effects, and keeps outgoing traffic within the budget. */
final class EffectBuffer {

  private static final long REPORT_EVERY = Duration.ofSeconds(10).toNanos();
  private static final int MAX_REFUSALS = 8;

  private final GossipSettings settings;
  private final TokenBucket bucket;
  private final MessageAuthenticator authenticator;
  private final SortedMap<Refusal, Long> refused = new TreeMap<>();
  private List<Effect> effects = new ArrayList<>();
  private long messages;
  private long bytes;
  private long withheld;
  private Traffic reported;
  private long reportedAt;
  private long refusalsFrom;
  private int refusalsTold;

  EffectBuffer(GossipSettings settings, MessageAuthenticator authenticator, long now) {
    this.settings = settings;
    this.authenticator = authenticator;
    this.bucket = new TokenBucket(settings.budget(), now);
    this.reported = traffic();
    this.reportedAt = now;
    this.refusalsFrom = now;
  }

  /** Returns the counters since the start. */
  Traffic traffic() {
    return new Traffic(
        messages, bytes, withheld, Collections.unmodifiableMap(new TreeMap<>(refused)));
  }

  /** Sets this member's current incarnation. */
  void rise(long incarnation) {
    authenticator.rise(incarnation);
  }

  /** Counts a rejection. The first few in every ten seconds are also traced. */
  void refuse(Refusal reason, NodeId saidBy, NodeId about, long now) {
    refused.merge(reason, 1L, Long::sum);
    if (now - refusalsFrom >= REPORT_EVERY) {
      refusalsFrom = now;
      refusalsTold = 0;
    }
    if (refusalsTold < MAX_REFUSALS) {
      refusalsTold++;
      add(
          new Report(
              "gossip-refused",
              "reason",
              name(reason),
              "said-by",
              saidBy.name(),
              "about",
              about.name()));
    }
  }

  /**
   * Returns the size limit for an exchange. An eighth of the budget is reserved for probes, so that
   * a busy member does not look dead.
   */
  int limit(long now) {
    int left = bucket.left(now) - settings.budget() / 8;
    return Math.min(settings.messageLimit(), left) - authenticator.size();
  }

  /**
   * Returns the size limit for each of this many openings. Half of the budget is reserved for
   * replies; otherwise members would start more exchanges than they can finish.
   */
  int openingLimit(int openings, long now) {
    int each = (bucket.left(now) - settings.budget() / 2) / openings;
    return Math.min(settings.messageLimit(), each) - authenticator.size();
  }

  /** Returns whether three quarters of the budget are unused. */
  boolean hasAmpleBudget(long now) {
    return bucket.left(now) >= settings.budget() / 4 * 3;
  }

  /** Sends the message, or drops it if the budget is exhausted. */
  void send(NodeId to, Plain message, long now) {
    if (bucket.take(Sizes.of(message) + authenticator.size(), now)) {
      sendBeyondBudget(to, message);
    } else {
      withhold();
    }
  }

  /** Sends the message without taking it from the budget. */
  void sendBeyondBudget(NodeId to, Plain message) {
    messages++;
    bytes += Sizes.of(message) + authenticator.size();
    effects.add(new Send(to, authenticator.seal(to, message)));
  }

  /** Counts a message that was not sent because the budget was exhausted. */
  void withhold() {
    withheld++;
  }

  void add(Effect effect) {
    effects.add(effect);
  }

  /** Traces the traffic of the last ten seconds, when that is due. */
  void report(long now) {
    if (now - reportedAt >= REPORT_EVERY) {
      List<Object> metrics = new ArrayList<>();
      metrics.addAll(List.of("millis", Duration.ofNanos(now - reportedAt).toMillis()));
      metrics.addAll(List.of("messages", messages - reported.messages()));
      metrics.addAll(List.of("bytes", bytes - reported.bytes()));
      metrics.addAll(List.of("withheld", withheld - reported.withheld()));
      for (Refusal reason : refused.keySet()) {
        long count = refused.get(reason) - reported.refused().getOrDefault(reason, 0L);
        metrics.addAll(List.of(name(reason), count));
        if (count > 0) {
          add(new Report("gossip-rejections", "reason", name(reason), "count", count));
        }
      }
      add(new Report("gossip-traffic", metrics.toArray()));
      reported = traffic();
      reportedAt = now;
    }
  }

  private static String name(Refusal reason) {
    return reason.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  List<Effect> take() {
    List<Effect> taken = effects;
    effects = new ArrayList<>();
    return taken;
  }
}
