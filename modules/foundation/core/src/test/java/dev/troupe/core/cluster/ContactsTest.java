package dev.troupe.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.util.List;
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
