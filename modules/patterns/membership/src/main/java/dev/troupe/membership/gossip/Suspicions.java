package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Effect.CheckConnection;
import dev.troupe.membership.gossip.Effect.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * SWIM's suspicion mechanism (§4.2). A member whose probe has failed {@linkplain #suspect suspects}
 * the target, by adding an accusation to its own entry. If the suspect is alive, it learns of that
 * by gossip and {@linkplain #refute refutes} it with a new incarnation. Otherwise each member
 * {@linkplain #confirm confirms} the failure when the suspicion timeout is over.
 *
 * <p>Two rules are stricter than the paper's. It takes several accusers, because a single one may
 * be the faulty member. And every member confirms for itself: the verdict of another member is only
 * a suspicion, which waits in {@link Verdicts}.
 */
final class Suspicions {

  /** The maximum number of a member's accusations, to keep its entry small in a mass failure. */
  static final int MAX_ACCUSED = 16;

  private final NodeId self;
  private final GossipSettings settings;
  private final Members members;
  private final Rumours rumours;
  private final Verifier verifier;
  private final EffectBuffer output;
  private final Accusations accusations;
  private final Verdicts verdicts;

  /** By member, the first of our probes that it has failed since its last sign of life. */
  private final SortedMap<NodeId, Long> silentSince = new TreeMap<>();

  /** The silent members that have refused a connection, so that they cannot be merely paused. */
  private final SortedSet<NodeId> exited = new TreeSet<>();

  Suspicions(
      GossipSettings settings,
      Members members,
      Rumours rumours,
      Verifier verifier,
      EffectBuffer output) {
    this.self = members.self();
    this.settings = settings;
    this.members = members;
    this.rumours = rumours;
    this.verifier = verifier;
    this.output = output;
    this.accusations = new Accusations(settings.accusationWindow().toNanos());
    this.verdicts = new Verdicts(self, settings, output);
  }

  /** Returns the members that this one has failed to reach, or that two others accuse. */
  List<NodeId> suspects(long now) {
    SortedSet<NodeId> candidates = new TreeSet<>(accusations.accused());
    candidates.addAll(silentSince.keySet());
    candidates.addAll(verdicts.suspects());
    return candidates.stream()
        .flatMap(it -> members.view().find(it).stream())
        .filter(it -> isSuspected(it, now))
        .map(Entry::origin)
        .toList();
  }

  private boolean isSuspected(Entry member, long now) {
    int enough = Math.min(2, settings.accusers());
    return silentSince.containsKey(member.origin())
        || against(member, now).size() >= enough
        || verdicts
            .received(member.origin())
            .filter(it -> it.accusations().size() >= enough)
            .isPresent();
  }

  /** Returns the members that others accuse, and for whose verdict our accusation is needed. */
  List<Entry> lackingAccusers(long now) {
    return accusations.accused().stream()
        .filter(it -> !it.equals(self) && !silentSince.containsKey(it))
        .flatMap(it -> members.view().find(it).stream())
        .filter(it -> !against(it, now).isEmpty() && against(it, now).size() < settings.accusers())
        .toList();
  }

  // Suspect

  /** Accuses a member that this one has failed to reach, unless enough others have. */
  void suspect(Entry member, long now) {
    var accusation = new Accusation(self, member.origin(), member.incarnation());
    if (!isCurrent(accusation)) {
      return;
    }
    silentSince.putIfAbsent(member.origin(), now);
    List<Accusation> own = ownAccusations();
    if (isNeeded(accusation, now)
        && !members.me().accuses(member.origin(), member.incarnation())
        && own.size() < MAX_ACCUSED) {
      own.add(verifier.sign(accusation));
      write(own, now);
      output.add(new Report("member-suspected", "member", member.origin().name()));
    }
    review(member.origin(), now);
  }

  /** Suspects a member whose process no longer listens, and skips the wait for a refutation. */
  void onConnectionRefused(Entry member, long now) {
    if (isCurrent(new Accusation(self, member.origin(), member.incarnation()))) {
      exited.add(member.origin());
      suspect(member, now);
      verdicts.endRefutation(member.origin(), now);
    }
  }

  /** Ends our suspicion of a member, and gives it the chance to refute a verdict against it. */
  void onAlive(NodeId member, long now) {
    silentSince.remove(member);
    exited.remove(member);
    withdraw(own -> own.accused().equals(member), now);
    verdicts.onAlive(member, now);
  }

  private void withdraw(Predicate<Accusation> which, long now) {
    List<Accusation> own = ownAccusations();
    if (own.removeIf(which)) {
      write(own, now);
    }
  }

  /** Signs our accusations again, with the verifier's current key. */
  void signAgain(long now) {
    write(members.me().accusations().stream().map(verifier::sign).toList(), now);
  }

  private void write(List<Accusation> own, long now) {
    List<Accusation> before = members.me().accusations();
    members.write(members.me().accusing(own));
    accusations.update(before, members.me(), now);
  }

  /**
   * Returns our accusations that can still count. An accusation of a departed or restarted member
   * is void. It is dropped lazily with the next update, because every update is gossiped to all.
   */
  private List<Accusation> ownAccusations() {
    List<Accusation> own = new ArrayList<>(members.me().accusations());
    own.removeIf(it -> !isCurrent(it));
    return own;
  }

  // Refute

  /** Processes a valid entry that supersedes what this member knows of its origin. */
  void onEntry(Entry entry, long now) {
    if (entry.origin().equals(self)) {
      refute(entry.incarnation(), self); // an earlier incarnation, or a false verdict
    } else if (entry.status() == Status.DOWN && members.view().find(entry.origin()).isPresent()) {
      verdicts.addReceived(entry, refutationDueAt(entry, now), now);
    } else {
      accept(entry, now);
    }
  }

  private void accept(Entry entry, long now) {
    NodeId origin = entry.origin();
    Optional<Entry> before = members.view().find(origin);
    members.accept(entry, now);
    silentSince.remove(origin);
    exited.remove(origin);
    if (entry.status().isGone() || verdicts.find(origin).filter(entry::isNewerThan).isPresent()) {
      verdicts.remove(origin);
    }
    List<Accusation> known = before.map(Entry::accusations).orElse(List.of());
    accusations.update(known, entry, now);
    if (!entry.status().isGone()) {
      entry.accusations().stream()
          .filter(it -> !known.contains(it) && isCurrent(it))
          .forEach(it -> onAccusation(it, now));
    }
  }

  private void onAccusation(Accusation accusation, long now) {
    if (accusation.accused().equals(self)) {
      refute(accusation.incarnation(), accusation.accuser());
      return;
    }
    Entry suspect = members.view().find(accusation.accused()).orElseThrow();
    if (!exited.contains(suspect.origin()) && against(suspect, now).size() <= settings.accusers()) {
      output.add(new CheckConnection(suspect));
    }
    review(suspect.origin(), now);
  }

  /** Only the suspect itself raises its incarnation, which voids all that was said against it. */
  private void refute(long incarnation, NodeId source) {
    if (members.me().status() != Status.LEFT) {
      members.write(members.me().refuting(incarnation));
      long raised = members.me().incarnation();
      output.add(new Report("refuted", "incarnation", raised, "said", source.name()));
    }
  }

  // Confirm

  /** Applies what depends on the passing of time: expired accusations, and long silences. */
  void onRound(long now) {
    withdraw(own -> !accusations.against(own.accused(), own.incarnation(), now).contains(own), now);
    accusations.accused().forEach(it -> review(it, now));
    verdicts.suspects().stream()
        .filter(it -> verdicts.received(it).isEmpty() && !accusations.isAccused(it))
        .forEach(verdicts::remove);
  }

  private void review(NodeId suspect, long now) {
    ownVerdict(suspect, now).ifPresent(it -> verdicts.addOwn(it, refutationDueAt(it, now), now));
  }

  private long refutationDueAt(Entry verdict, long now) {
    return exited.contains(verdict.origin())
        ? now
        : accusations.since(verdict.origin(), verdict.incarnation(), now)
            + settings.suspicionTime().toNanos();
  }

  long dueAt() {
    return verdicts.dueAt();
  }

  void onDue(long now) {
    verdicts.onDue(now).forEach(ready -> confirm(ready, now));
  }

  /** Removes the suspect, unless the verdict was our own and its accusers have withdrawn. */
  private void confirm(NodeId suspect, long now) {
    Optional<Entry> own = ownVerdict(suspect, now);
    Optional<Entry> verdict = verdicts.received(suspect).or(() -> own);
    verdicts.remove(suspect);
    if (verdict.isPresent()) {
      rumours.add(suspect);
      accept(verdict.get(), now);
    }
    if (own.isPresent()) {
      int accusers = own.get().accusations().size();
      output.add(new Report("member-failed", "member", suspect.name(), "accusers", accusers));
    }
  }

  /** Returns the DOWN entry that the accusations support, with no more of them than it needs. */
  private Optional<Entry> ownVerdict(NodeId suspect, long now) {
    View view = members.view();
    Optional<Entry> entry = suspect.equals(self) ? Optional.empty() : view.find(suspect);
    List<Accusation> evidence =
        entry.stream().flatMap(it -> against(it, now).stream()).limit(settings.accusers()).toList();
    int needed = Math.max(1, Math.min(settings.accusers(), possibleAccusers(suspect, now)));
    return evidence.size() >= needed && verifier.convinces(suspect, evidence, view)
        ? entry.map(it -> it.down(evidence))
        : Optional.empty();
  }

  /**
   * A small cluster can be left with too few accusers, and would then keep the lost members
   * forever. So after a long silence, those that still respond suffice.
   */
  private int possibleAccusers(NodeId suspect, long now) {
    int size = members.view().size();
    long longAgo = now - 2 * settings.accusationWindow().toNanos();
    Predicate<Long> isLong = since -> since - longAgo <= 0;
    boolean isLost = Optional.ofNullable(silentSince.get(suspect)).filter(isLong).isPresent();
    return isLost && size < 2 * settings.accusers()
        ? size - (int) silentSince.values().stream().filter(isLong).count()
        : size - 1;
  }

  // Queries

  /** Returns whether the entry is a verdict that has been received before, and is still pending. */
  boolean isPending(Entry entry) {
    return verdicts.received(entry.origin()).filter(entry::saysTheSameAs).isPresent();
  }

  /** Returns whether exactly this accusation has been received, and so verified, before. */
  boolean holds(Accusation accusation) {
    return accusations.holds(accusation);
  }

  /** Returns whether the accusation is against the present incarnation of a member. */
  boolean isCurrent(Accusation accusation) {
    return members.view().find(accusation.accused()).filter(accusation::isOf).isPresent();
  }

  /** Returns whether a verdict still lacks accusations like this one. */
  boolean isNeeded(Accusation accusation, long now) {
    return isCurrent(accusation)
        && accusations.against(accusation.accused(), accusation.incarnation(), now).size()
            < settings.accusers();
  }

  private List<Accusation> against(Entry suspect, long now) {
    return accusations.against(suspect.origin(), suspect.incarnation(), now);
  }
}
