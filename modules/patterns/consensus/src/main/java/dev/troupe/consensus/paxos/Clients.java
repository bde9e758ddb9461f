package dev.troupe.consensus.paxos;

import dev.troupe.consensus.paxos.Paxos.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/** The clients that wait for each decree, with their deadlines. After a crash they get no reply. */
final class Clients {

  private record Waiting(ActorRef<Answer> replyTo, long until) {}

  private final PaxosSettings settings;
  private final SortedMap<String, List<Waiting>> byDecree = new TreeMap<>();
  private int waiting;

  Clients(PaxosSettings settings) {
    this.settings = settings;
  }

  /** Adds a waiting client, unless there are too many. */
  boolean admit(String decree, ActorRef<Answer> replyTo, long now) {
    if (waiting >= settings.maxWaiting()) {
      return false;
    }
    waiting++;
    byDecree
        .computeIfAbsent(decree, name -> new ArrayList<>(1))
        .add(new Waiting(replyTo, now + settings.patience().toNanos()));
    return true;
  }

  /** Replies to all clients that wait for this decree. */
  void answerAll(Answer answer) {
    answerLate(answer.decree(), Long.MAX_VALUE, answer);
  }

  /** Replies to the clients that have timed out. */
  void answerLate(String decree, long now, Answer answer) {
    List<Waiting> all = byDecree.getOrDefault(decree, List.of());
    int late = 0; // all have the same timeout, so they expire in order of arrival
    while (late < all.size() && now >= all.get(late).until()) {
      all.get(late++).replyTo().tell(answer);
    }
    waiting -= late;
    if (late == all.size()) {
      byDecree.remove(decree);
    } else {
      all.subList(0, late).clear();
    }
  }

  /** Returns the next deadline, or {@link Long#MAX_VALUE} if no client waits. */
  long nextLate(String decree) {
    List<Waiting> all = byDecree.getOrDefault(decree, List.of());
    return all.isEmpty() ? Long.MAX_VALUE : all.getFirst().until();
  }
}
