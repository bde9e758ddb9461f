package dev.troupe.node.formation;

import dev.troupe.core.Wire;
import java.util.List;
import java.util.SortedSet;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apiguardian.api.API;

/**
 * Announces a node and its cluster to another node.
 *
 * @param address the sender's address
 * @param uid the sender's incarnation
 * @param members the uids of all members of its cluster; empty while it is in none
 * @param founder the address of the contact that the sender votes for to form the cluster; empty
 *     while it abstains
 * @param answer whether the receiver should reply with its own greeting
 * @param reachable the addresses of the reachable members of its cluster; older releases send none
 * @param leaving those of them that are shutting down; older releases send none
 * @param name the sender's node name; empty from older releases
 * @param contacts the addresses of the sender's contacts; older releases send none
 */
@API(status = API.Status.INTERNAL)
public record Greeting(
    String address,
    long uid,
    SortedSet<Long> members,
    String founder,
    boolean answer,
    List<String> reachable,
    List<String> leaving,
    String name,
    List<String> contacts)
    implements Wire, DeadLetterSuppression {

  public Greeting {
    reachable = reachable == null ? List.of() : List.copyOf(reachable);
    leaving = leaving == null ? List.of() : List.copyOf(leaving);
    name = name == null ? "" : name;
    contacts = contacts == null ? List.of() : List.copyOf(contacts);
  }

  /** Returns whether at least one of the two nodes lists the other as a member of its cluster. */
  public boolean isKnownToEither(Greeting other) {
    return members.contains(other.uid) || other.members.contains(uid);
  }

  /** Returns whether each node lists the other. */
  public boolean isKnownToBoth(Greeting other) {
    return members.contains(other.uid) && other.members.contains(uid);
  }

  /**
   * Returns whether the sender is in a cluster, and knows none of the receiver's other contacts as
   * a contact or as a member. Returns false if there is nothing to compare.
   */
  public boolean sharesNoneOf(List<String> otherContacts) {
    return !members.isEmpty()
        && !contacts.isEmpty()
        && !otherContacts.isEmpty()
        && otherContacts.stream()
            .noneMatch(it -> it.equals(address) || contacts.contains(it) || reachable.contains(it));
  }
}
