package dev.troupe.core.cluster;

import dev.troupe.node.formation.Greeting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/** Decides when this node forms a cluster, joins one, or exits in favor of a larger one. */
final class FormationState {

  /** The node's next action. */
  enum Step {
    NOTHING,
    FOUND,
    JOIN,
    END
  }

  /**
   * How long a greeting is valid; many are late on a busy machine. A node that changes its vote
   * abstains for this long first, so that it is never counted for two candidates.
   */
  static final Duration HEARD = Duration.ofSeconds(5);

  private record Heard(Greeting greeting, Duration at) {}

  private final List<String> contacts;
  private final List<String> deciding;
  private final Duration timeout;
  private final Duration stable;
  private final Map<String, Heard> heard = new LinkedHashMap<>();
  private List<String> waiting = List.of();
  private Duration waitingSince;

  /** The cluster members that this node last tried to join. */
  private List<String> joined = List.of();

  private Duration joinedAt;
  private boolean founded;
  private String founder = "";
  private Duration silentSince;
  private final Lasting apart = new Lasting();
  private final Lasting ignored = new Lasting();

  /**
   * @param contacts the addresses of the seed nodes, in the same order on all nodes
   * @param deciding the nodes that count when two clusters meet, beginning with the contacts
   * @param timeout how long a majority waits for the remaining contacts
   * @param stable how long a larger cluster must be seen before this node exits
   */
  FormationState(List<String> contacts, List<String> deciding, Duration timeout, Duration stable) {
    this.contacts = List.copyOf(contacts);
    this.deciding = List.copyOf(deciding);
    this.timeout = timeout;
    this.stable = stable;
  }

  void hear(Greeting greeting, Duration now) {
    heard.put(greeting.address(), new Heard(greeting, now));
  }

  /** Returns whether all greetings had expired at the last {@link #step}, and none came since. */
  boolean hearsNobody() {
    return heard.isEmpty();
  }

  /** Returns the reachable contacts that are not in a cluster either. */
  List<String> waiting() {
    return waiting;
  }

  boolean hasFounded() {
    return founded;
  }

  /** Returns the members to join. */
  List<String> joined() {
    return joined;
  }

  /** Returns the contact that this node votes for to form the cluster; empty if it abstains. */
  String founder() {
    return founder;
  }

  /**
   * @param self this node's own greeting
   * @param reachable the addresses of the reachable members of its cluster
   */
  Step step(Greeting self, Set<String> reachable, Duration now) {
    heard.values().removeIf(it -> now.minus(it.at).compareTo(HEARD) > 0);
    if (self.members().isEmpty()) {
      return alone(self, now);
    }
    // It can take a long time until all members know of one that just joined. If the member that
    // admitted it has failed, they never will.
    Duration timeout = stable.multipliedBy(reachable.size() < self.members().size() ? 3 : 10);
    boolean end =
        apart.lasts(isLesser(self, reachable, Greeting::isKnownToEither), stable, now)
            | ignored.lasts(isLesser(self, reachable, Greeting::isKnownToBoth), timeout, now);
    return end ? Step.END : Step.NOTHING;
  }

  private Step alone(Greeting self, Duration now) {
    List<String> members =
        heard.values().stream()
            .filter(it -> !it.greeting.members().isEmpty())
            .map(it -> it.greeting.address())
            .toList();
    if (!members.isEmpty()) {
      waiting = List.of();
      if (joined.stream().anyMatch(members::contains) && now.minus(joinedAt).compareTo(HEARD) < 0) {
        return Step.NOTHING;
      }
      joined = members;
      joinedAt = now;
      return Step.JOIN;
    }
    joined = List.of();
    if (founded || !contacts.contains(self.address())) {
      return Step.NOTHING;
    }
    List<String> here =
        contacts.stream().filter(it -> it.equals(self.address()) || heard.containsKey(it)).toList();
    if (!here.equals(waiting)) {
      waiting = here;
      waitingSince = now;
    }
    boolean complete = here.size() == contacts.size();
    if (complete || isEnough(here) && now.minus(waitingSince).compareTo(timeout) >= 0) {
      choose(here.getFirst(), now);
    }
    founded = isEnough(here.stream().filter(it -> isFor(self.address(), it)).toList());
    return founded ? Step.FOUND : Step.NOTHING;
  }

  private void choose(String first, Duration now) {
    if (founder.isEmpty()) {
      boolean forgotten = silentSince == null || now.minus(silentSince).compareTo(HEARD) > 0;
      founder = forgotten ? first : "";
    } else if (!founder.equals(first)) {
      founder = "";
      silentSince = now;
    }
  }

  private boolean isFor(String self, String contact) {
    return self.equals(contact.equals(self) ? founder : heard.get(contact).greeting.founder());
  }

  /** Any two sets that pass this test share a contact. */
  private boolean isEnough(List<String> here) {
    int twice = 2 * here.size();
    return twice > contacts.size()
        || twice == contacts.size() && here.contains(contacts.getFirst());
  }

  /** Returns whether more deciding nodes are in another cluster than in this node's. */
  private boolean isLesser(
      Greeting self, Set<String> reachable, BiPredicate<Greeting, Greeting> together) {
    var with = new ArrayList<String>();
    var without = new ArrayList<String>();
    for (String contact : deciding) {
      Heard it = heard.get(contact);
      if (contact.equals(self.address())
          || (it == null ? reachable.contains(contact) : together.test(it.greeting, self))) {
        with.add(contact);
      } else if (it != null && !it.greeting.members().isEmpty()) {
        without.add(contact);
      }
    }
    if (with.size() != without.size()) {
      return with.size() < without.size();
    }
    return !with.isEmpty()
        && deciding.indexOf(without.getFirst()) < deciding.indexOf(with.getFirst());
  }
}
