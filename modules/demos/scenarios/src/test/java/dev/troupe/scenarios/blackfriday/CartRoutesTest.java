package dev.troupe.scenarios.blackfriday;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.typesafe.config.ConfigFactory;
import dev.troupe.scenarios.stage.NodeApi;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.NodeProgram;
import dev.troupe.scenarios.stage.Scene;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.scenarios.stage.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends the shop the requests of a user who makes mistakes. */
@Tag("slow")
class CartRoutesTest {

  private Scene scene;
  private NodeApi api;

  @BeforeEach
  void openShop() {
    var side =
        new Stage.Side(
            BlackFriday.shopping(),
            NodeProgram.STANDARD,
            3,
            1,
            Optional.empty(),
            ConfigFactory.empty(),
            List.of());
    scene = SimulatedStage.fast().open(side, line -> {});
    api = NodeApi.of(scene, 1);
    scene.world().start();
    scene.world().runUntil(() -> false, Duration.ofSeconds(10));
  }

  @AfterEach
  void closeShop() {
    scene.close();
  }

  @Test
  void invalidRequestsAreRejectedWithTheRemedy() {
    assertThat(post("ada/items", "item", "pony")).startsWith("400").contains("'pony'", "anvil");
    assertThat(post("ada/items", "thing", "rope")).startsWith("400");
    assertThat(post("a%20b/items", "item", "rope")).startsWith("400").contains("'a b'");
    assertThat(post("ada/checkout", "address", " ")).startsWith("400").contains("1 to 200");
    assertThat(post("ada/checkout", "address", "Rome")).startsWith("409").contains("add an item");
    assertThat(send(Question.get("order", "/carts/ada/order"))).contains("\"none\"");
  }

  @Test
  void repeatedCheckoutIsChargedOnce() {
    post("ada/items", "item", "rope");

    assertThat(post("ada/checkout", "address", "Rome")).startsWith("202");
    assertThat(post("ada/checkout", "address", "Rome")).startsWith("202");
    assertThat(post("ada/checkout", "address", "Oslo")).startsWith("409");

    scene.world().runUntil(() -> false, Duration.ofSeconds(5));
    assertThat(send(Question.get("order", "/carts/ada/order")))
        .contains("completed")
        .containsOnlyOnce("charged");
  }

  private String post(String path, String field, String value) {
    return send(
        Question.post(
            "post", "/carts/" + path, JsonNodeFactory.instance.objectNode().put(field, value)));
  }

  /** Returns the status and the body. */
  private String send(Question request) {
    var replies = new ArrayList<NodeApi.Reply>();
    api.ask("node-1", request, replies::add);
    scene.world().runUntil(() -> !replies.isEmpty(), NodeApi.TIMEOUT.multipliedBy(2));
    return replies.getFirst().reason();
  }
}
