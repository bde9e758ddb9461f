package dev.troupe.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContactsTest {

  private static List<String> contacts(String settings, String name, String host) {
    var config = ConfigFactory.parseString(settings).withFallback(ConfigFactory.load());
    return Contacts.of(config, new Address("pekko", "shop", host, 7355), name);
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, 127.0.0.1,          127.0.0.2,      127.0.0.2",
    "app-0,     app-0.app.shop.svc, app-1,          app-1.app.shop.svc",
    "web,       10.0.0.7,           app-1.app.shop, app-1.app.shop",
    "n1,        node-n1,            node-n2,        node-n2",
    "alone,     127.0.0.1,          alone,          127.0.0.1"
  })
  void voterIsAddressedLikeThisNode(String name, String host, String voter, String expected) {
    assertThat(contacts("troupe.voters = [\"%s\"]".formatted(voter), name, host))
        .containsExactly("pekko://shop@" + expected + ":7355");
  }

  @ParameterizedTest
  @CsvSource({
    "a b c,          a b c,                                  false",
    "a b c,          a.zone1.corp b.zone2.corp c.zone3.corp, false",
    "db-0 db-1 db-2, db-0.db.svc db-1.db.svc db-2.db.svc,    false",
    "a b c,          10.0.0.1 10.0.0.2 10.0.0.3,             false",
    "a b c,          a b,                                    true",
    "a b c,          a.corp web1.corp web2.corp,             true"
  })
  void seedsAreTooFewIfTheyVisiblyLackAVoter(String voters, String hosts, boolean areTooFew) {
    var seeds = Stream.of(hosts.split(" ")).map("pekko://shop@%s:7355"::formatted).toList();
    var config =
        ConfigFactory.parseMap(
            Map.of("troupe.voters", List.of(voters.split(" ")), Contacts.SEEDS, seeds));

    assertThat(Contacts.hasTooFewSeeds(config)).isEqualTo(areTooFew);
  }

  @Test
  void seedNodesReplaceTheVoters() {
    var settings = "troupe.voters = [a, b], pekko.cluster.seed-nodes = [\"pekko://shop@h:1\"]";
    assertThat(contacts(settings, "a", "h")).containsExactly("pekko://shop@h:1");
  }

  @Test
  void namesThatAreNoHostnamesAreRejected() {
    assertThatThrownBy(() -> contacts("troupe.voters = [a, b]", "a", "10.0.0.1"))
        .hasMessageContainingAll("troupe.voters", "'10.0.0.1'", "seed-nodes");
  }

  @Test
  void emptyListIsRejected() {
    assertThatThrownBy(() -> contacts("", "a", "a")).hasMessageContaining("troupe.voters");
  }
}
