package dev.troupe.core.cluster;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.apiguardian.api.API;

/** Derives the addresses of the nodes that form the cluster from the names of the voters. */
@API(status = API.Status.INTERNAL)
public final class Contacts {

  static final String SEEDS = "pekko.cluster.seed-nodes";

  private static final String VOTERS = "troupe.voters";
  private static final String JOURNAL = "troupe.cluster-journal.nodes";

  private Contacts() {}

  /**
   * Returns Pekko's seed nodes if there are any, and otherwise the addresses of the voters.
   *
   * @param self this node's address, whose port and system name all voters share
   * @param name this node's name
   * @throws dev.troupe.core.settings.SettingsException if the addresses cannot be derived
   */
  public static List<String> of(Config config, Address self, String name) {
    var keys = new Keys(config);
    if (!keys.texts(SEEDS).isEmpty()) {
      return keys.texts(SEEDS);
    }
    String key = keys.texts(VOTERS).isEmpty() && config.hasPath(JOURNAL) ? JOURNAL : VOTERS;
    List<String> voters = keys.texts(key);
    if (voters.isEmpty()) {
      throw keys.refuse(
          VOTERS,
          "list the hostnames of the nodes that form the cluster, or set troupe.cluster.formation = off");
    }
    if (voters.equals(List.of(name))) {
      return List.of(self.toString());
    }
    if (!hostParts(self.getHost().orElseThrow(), name).matches() && voters.contains(name)) {
      throw keys.refuse(
          key,
          "the addresses of the voters cannot be derived, because this node's name '%s' is not part of its hostname '%s'. Name the nodes after their hosts, or list their addresses in %s"
              .formatted(name, self.getHost().orElseThrow(), SEEDS));
    }
    return addresses(voters, self, name);
  }

  /**
   * Returns whether a minority of the voters could form a cluster, because of Pekko's seeds. If no
   * seed has a voter's name in its hostname, only their numbers can be compared.
   */
  static boolean hasTooFewSeeds(Config config) {
    List<String> seeds = new Keys(config).texts(SEEDS);
    List<String> voters = new Keys(config).texts(VOTERS);
    long listed = voters.stream().filter(it -> isAmong(seeds, it)).count();
    return !seeds.isEmpty() && (listed > 0 ? listed : seeds.size()) < voters.size();
  }

  private static boolean isAmong(List<String> addresses, String name) {
    return addresses.stream()
        .anyMatch(it -> hostParts(it.replaceAll("^.*@|:\\d+$", ""), name).matches());
  }

  /**
   * Returns the nodes that count when two clusters meet: the contacts, and any further voters.
   * Pekko never lets a sole seed join others, so its cluster must always be the one that stays.
   */
  static List<String> deciding(List<String> contacts, Config config, Address self, String name) {
    if (contacts.size() == 1 || !hasTooFewSeeds(config)) {
      return contacts;
    }
    List<String> voters = addresses(new Keys(config).texts(VOTERS), self, name);
    return Stream.concat(contacts.stream(), voters.stream()).distinct().toList();
  }

  /** Matches if the name is part of the hostname. The groups are the text before and after it. */
  private static Matcher hostParts(String host, String name) {
    return Pattern.compile("(|.*?[.-])" + Pattern.quote(name) + "(|\\..*)").matcher(host);
  }

  private static List<String> addresses(List<String> voters, Address self, String name) {
    Matcher parts = hostParts(self.getHost().orElseThrow(), name);
    boolean isInHost = parts.matches();
    String prefix = isInHost ? parts.group(1) : "";
    String suffix = isInHost ? parts.group(2) : "";
    return voters.stream()
        .map(it -> it.startsWith(prefix) ? it : prefix + it)
        .map(it -> it.endsWith(suffix) ? it : it + suffix)
        .map(it -> new Address(self.protocol(), self.system(), it, self.getPort().orElseThrow()))
        .map(Address::toString)
        .toList();
  }
}
