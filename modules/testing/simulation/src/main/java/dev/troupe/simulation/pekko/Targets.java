package dev.troupe.simulation.pekko;

import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Address$;
import org.apache.pekko.actor.RootActorPath;
import org.apiguardian.api.API;

/** Caches the {@link Target} of each path that has crossed nodes, and the nodes' addresses. */
@API(status = API.Status.INTERNAL)
public final class Targets {

  /** Bounds the cache, since short-lived actors keep adding paths. */
  private static final int MAX_TARGETS = 100_000;

  private static final String SCHEME = SimulatedProvider.PROTOCOL + "://";

  private final Map<String, RootActorPath> roots = new HashMap<>(); // neither map is iterated
  private final Map<String, Target> targets = new HashMap<>();
  private final Map<String, Address> addresses = new HashMap<>(); // by host

  Targets() {}

  /**
   * Called by Pekko instead of creating an address, which every node does repeatedly for all
   * others.
   */
  public static Address address(
      Address$ unused, String protocol, String system, String host, int port) {
    Incarnation running = Incarnation.running();
    Address made = new Address(protocol, system, host, port);
    return running == null ? made : running.node().sharedState().targets().shared(host, made);
  }

  private Address shared(String host, Address made) {
    Address known = addresses.putIfAbsent(host, made);
    return made.equals(known) ? known : made;
  }

  /**
   * Returns the target of a serialized path with an address.
   *
   * @throws IllegalArgumentException if the text is not such a path
   */
  Target of(String text) {
    Target known = targets.get(text);
    if (known != null) {
      return known;
    }
    Target target = new Target(parse(text));
    if (!isTemporary(target.path())) {
      if (targets.size() >= MAX_TARGETS) {
        targets.clear();
      }
      targets.put(text, target);
    }
    return target;
  }

  /** The reference of an ask is used only once. */
  private static boolean isTemporary(ActorPath path) {
    return path.parent().name().equals("temp");
  }

  /** Avoids {@link java.net.URI}, which would cost more than all other handling of a message. */
  private ActorPath parse(String text) {
    int slash = text.startsWith(SCHEME) ? text.indexOf('/', SCHEME.length()) : -1;
    if (slash < 0) {
      return ActorPath.fromString(text);
    }
    ActorPath path = rootOf(text.substring(0, slash));
    int from = slash + 1;
    while (from < text.length()) {
      int end = text.indexOf('/', from);
      end = end < 0 ? text.length() : end;
      path = path.$div(text.substring(from, end));
      from = end + 1;
    }
    return path;
  }

  private ActorPath rootOf(String address) {
    return roots.computeIfAbsent(address, text -> new RootActorPath(parseAddress(text), "/"));
  }

  private Address parseAddress(String text) {
    Address address = ActorPath.fromString(text + "/").address();
    return address.hasGlobalScope() ? shared(address.host().get(), address) : address;
  }
}
