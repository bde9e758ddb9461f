package dev.troupe.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.cluster.FormationState.Step;
import dev.troupe.node.formation.Greeting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Contacts that start one after another, and whose greetings are delayed. */
class BootstrapTest {

  private static final Duration ROUND = Duration.ofMillis(250);

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5})
  void exactlyOneNodeFormsAClusterUnderAnyConnectivity(int count) {
    for (long seed = 0; seed < 100; seed++) {
      assertThat(founders(count, new SplittableRandom(seed))).as("seed %d", seed).hasSize(1);
    }
  }

  private static List<String> founders(int count, SplittableRandom random) {
    var contacts = new ArrayList<String>();
    for (int i = 0; i < count; i++) {
      contacts.add("node-" + i);
    }
    Map<String, FormationState> states = new LinkedHashMap<>();
    Map<String, Integer> starts = new LinkedHashMap<>();
    for (String contact : contacts) {
      states.put(
          contact,
          new FormationState(contacts, contacts, Duration.ofSeconds(1), Duration.ofSeconds(4)));
      starts.put(contact, random.nextInt(40));
    }
    var founders = new ArrayList<String>();
    Map<String, Integer> links = new LinkedHashMap<>();
    for (int round = 0; round < 200; round++) {
      Duration now = ROUND.multipliedBy(round);
      for (String to : contacts) {
        if (starts.get(to) > round) {
          continue;
        }
        FormationState state = states.get(to);
        for (String from : contacts) {
          String link = from.compareTo(to) < 0 ? from + to : to + from;
          boolean works = links.computeIfAbsent(link, any -> random.nextInt(80)) <= round;
          if (!from.equals(to) && starts.get(from) <= round && works) {
            state.hear(greeting(from, contacts, states, founders), now);
          }
        }
        if (state.step(greeting(to, contacts, states, founders), Set.of(), now) == Step.FOUND) {
          founders.add(to);
        }
      }
    }
    return founders;
  }

  private static Greeting greeting(
      String of, List<String> contacts, Map<String, FormationState> states, List<String> founders) {
    long uid = contacts.indexOf(of) + 1;
    var members = new TreeSet<Long>();
    if (founders.contains(of)) {
      members.add(uid);
    }
    return new Greeting(
        of, uid, members, states.get(of).founder(), false, List.of(), List.of(), "", List.of());
  }
}
