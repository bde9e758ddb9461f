package dev.troupe.node.endpoints;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.consensus.quorum.NamedRule;
import dev.troupe.consensus.quorum.QuorumRule;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeMembers;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeRules;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.MembersChanged;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.TransferLeadership;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.TestNode;
import dev.troupe.management.api.Json;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.Response;
import dev.troupe.node.endpoints.GroupEndpoints.MemberRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A group's members, whose replies a test makes up: n1 is asked, n2 leads. */
class GroupEndpointsTest {

  private static final NodeId N1 = new NodeId("n1");
  private static final NodeId N2 = new NodeId("n2");
  private static final NodeId N3 = new NodeId("n3");

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestNode.Directory directory = new TestNode.Directory();
  private final TestNode node = new TestNode("n1", directory, 1);
  private final GroupEndpoints endpoints = new GroupEndpoints(kit.system(), node, List.of("jobs"));
  private final List<Request> done = new ArrayList<>();

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private void member(NodeId id, Optional<NodeId> leader, Members members) {
    announce(id, request -> answer(request, id, leader, members));
  }

  private void announce(NodeId id, Consumer<Request> receive) {
    var actor =
        kit.spawn(
            Behaviors.receiveMessage(
                (Command command) -> {
                  receive.accept((Request) command);
                  return Behaviors.same();
                }));
    new TestNode(id.name(), directory, 1).discovery().announce(ReplicatedLog.key("jobs"), actor);
  }

  private void answer(Request request, NodeId id, Optional<NodeId> leader, Members members) {
    var role = leader.equals(Optional.of(id)) ? Role.LEADER : Role.FOLLOWER;
    switch (request) {
      case GetStatus status ->
          request
              .replyTo()
              .tell(
                  new Status(
                      0,
                      id,
                      role,
                      3,
                      leader,
                      Duration.ZERO,
                      5,
                      6,
                      6,
                      0,
                      members,
                      List.of(),
                      Optional.empty()));
      case ChangeMembers change when !change.basedOn().equals(Optional.of(members)) -> {
        done.add(change);
        request.replyTo().tell(new Refused(0, "changed meanwhile", true));
      }
      case ChangeMembers change -> {
        done.add(change);
        var now = Members.of(change.voters(), change.learners());
        request.replyTo().tell(new MembersChanged(0, 7, now));
      }
      default -> {
        done.add(request);
        request.replyTo().tell(new Refused(0, "not now"));
      }
    }
  }

  private static Response hear(CompletionStage<Response> answer) {
    try {
      return answer
          .exceptionally(RequestFailed::responseTo)
          .toCompletableFuture()
          .get(5, TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void groupThatIsNotHereIsNotFound() throws Exception {
    assertNotFound(() -> endpoints.status("jobs"));
    assertNotFound(() -> endpoints.status("no name"));
    assertNotFound(() -> endpoints.transfer("jobs", N2));
    assertNotFound(() -> endpoints.remove("jobs", N2));
  }

  @Test
  void memberIsAddedToTheLeadersCurrentMembership() {
    member(N1, Optional.of(N2), Members.of(List.of(N1, N2)));
    member(N2, Optional.of(N2), Members.of(List.of(N1, N2), List.of(N3)));
    var answer = hear(endpoints.add("jobs", N3, MemberRole.VOTER, true));
    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.fields())
        .containsEntry("voters", List.of("n1", "n2", "n3"))
        .containsEntry("learners", List.of());
    hear(endpoints.remove("jobs", N1));
    assertThat(((ChangeMembers) done.getLast()).voters()).containsExactly(N2);
    assertThat(((ChangeMembers) done.getLast()).learners()).containsExactly(N3);
  }

  /** A slip of the shift key would be a member that is always down. */
  @Tag("slow")
  @Test
  void undiscoveredNodeIsNotAdded() {
    member(N1, Optional.of(N1), Members.of(List.of(N1)));
    var answer = hear(endpoints.add("jobs", new NodeId("N2"), MemberRole.LEARNER, false));
    assertThat(answer.status()).isEqualTo(409);
    assertThat((String) answer.fields().get("error")).contains("'N2'", "allow_unknown=true");
    assertThat(done).isEmpty();
    member(N2, Optional.of(N1), Members.of(List.of(N1)));
    assertThat(hear(endpoints.add("jobs", N2, MemberRole.LEARNER, false)).status()).isEqualTo(200);
  }

  @Test
  void rulesAreReadAsTheSettingsHaveThem() throws Exception {
    member(N1, Optional.of(N1), Members.of(List.of(N1, N2, N3)));
    var quorum = new ObjectMapper().readTree("{\"kind\": \"flexible\", \"second\": 2}");
    hear(endpoints.rules("jobs", new RulesBody(quorum, 9, 8, new TreeMap<>())));
    var asked = ((ChangeRules) done.getLast()).rules();
    assertThat(asked)
        .isEqualTo(
            new Rules(Optional.of((NamedRule) QuorumRule.flexible(2)), 9, 8, new TreeMap<>()));
    assertThat(
            new ObjectMapper()
                .valueToTree(RulesBody.shown(asked).quorum().orElseThrow())
                .toString())
        .isEqualTo(quorum.toString());
    var four = new ObjectMapper().readTree("{\"kind\": \"flexible\", \"second\": 4}");
    var answer = hear(endpoints.rules("jobs", new RulesBody(four, 9, 8, new TreeMap<>())));
    assertThat(answer.status()).isEqualTo(400);
    assertThat((String) answer.fields().get("error")).contains("quorum.second = 4");
  }

  @Test
  void statusHasNullForWhatIsUnknown() {
    member(N1, Optional.empty(), Members.of(List.of(N1)));
    assertThat(Json.bytes(hear(endpoints.status("jobs"))))
        .asString()
        .contains("\"leader\":null", "\"quorum\":null", "\"rules\":null");
  }

  @Test
  void lastVoterCannotBeRemoved() {
    member(N1, Optional.of(N1), Members.of(List.of(N1)));
    var answer = hear(endpoints.remove("jobs", N1));
    assertThat(answer.status()).isEqualTo(400);
    assertThat((String) answer.fields().get("error")).contains("the last voter");
    assertThat(done).isEmpty();
  }

  @Test
  void changesAreRejectedWithoutALeader() {
    member(N1, Optional.empty(), Members.of(List.of(N1, N2)));
    assertThat(hear(endpoints.add("jobs", N3, MemberRole.LEARNER, true)).status()).isEqualTo(503);
    assertThat(hear(endpoints.transfer("jobs", N2)).status()).isEqualTo(503);
    assertThat(hear(endpoints.status("jobs")).fields())
        .containsEntry("role", "follower")
        .containsEntry("commit", 5L)
        .containsEntry("leader", null);
  }

  @Test
  void leaderRejectionIsReturnedWithItsReason() {
    member(N1, Optional.of(N1), Members.of(List.of(N1, N2)));
    assertThat(hear(endpoints.transfer("jobs", N2))).isEqualTo(Response.error(503, "not now"));
    assertThat(done).singleElement().isInstanceOf(TransferLeadership.class);
  }

  /** The leader was another's to change between the look at its members and the change. */
  @Test
  void concurrentMembershipChangeIsAConflict() {
    member(N1, Optional.of(N2), Members.of(List.of(N1, N2)));
    var looks = new AtomicInteger();
    announce(
        N2,
        request -> {
          var learners = looks.getAndIncrement() == 0 ? List.<NodeId>of() : List.of(N3);
          answer(request, N2, Optional.of(N2), Members.of(List.of(N1, N2), learners));
        });
    var n4 = new NodeId("n4");
    assertThat(hear(endpoints.add("jobs", n4, MemberRole.LEARNER, true)))
        .isEqualTo(Response.error(409, "changed meanwhile"));
    var answer = hear(endpoints.add("jobs", n4, MemberRole.LEARNER, true));
    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.fields()).containsEntry("learners", List.of("n3", "n4"));
  }

  /** To look does nothing, so a client is not told that something may have been done. */
  @Tag("slow")
  @Test
  void leaderThatMissesTheStatusQueryGetsNoChange() {
    member(N1, Optional.of(N2), Members.of(List.of(N1, N2)));
    announce(N2, request -> {});
    var answer = hear(endpoints.remove("jobs", N1));
    assertThat(answer.status()).isEqualTo(503);
    assertThat((String) answer.fields().get("error")).contains("nothing was done");
  }

  private static void assertNotFound(Runnable request) {
    assertThatThrownBy(request::run)
        .isInstanceOfSatisfying(
            RequestFailed.class, it -> assertThat(it.answer().status()).isEqualTo(404));
  }
}
