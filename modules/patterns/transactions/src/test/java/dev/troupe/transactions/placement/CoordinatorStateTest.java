package dev.troupe.transactions.placement;

import static dev.troupe.transactions.placement.Partitions.View.INITIAL;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.MemberStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CoordinatorStateTest {
  private final List<ActorRef<PartitionHost.Message>> hosts =
      Stream.of("a", "b").map(it -> TestInbox.<PartitionHost.Message>create(it).getRef()).toList();
  private final CoordinatorState state =
      new CoordinatorState(new CoordinatorState.Settings(2, 5, false), 0, hosts.getFirst());

  @BeforeEach
  void start() {
    state.update(1, MemberStatus.up(), true);
    report(0, 5, List.of());
  }

  private void report(int member, int featureLevel, List<Integer> held) {
    report(member, featureLevel, 5, held);
  }

  private void report(int member, int featureLevel, int readableLevel, List<Integer> held) {
    state.foundHost(member, hosts.get(member));
    state.reported(
        new PartitionHost.Report(
            hosts.get(member),
            1,
            0,
            held,
            false,
            0,
            featureLevel,
            false,
            readableLevel,
            Optional.empty(),
            List.of()));
  }

  /** Returns the member of each partition; -1 while it moves. */
  private List<Integer> owners(Partitions.View known) {
    state.decide(List.of(2), known);
    return state.assignmentOf(0).stream()
        .flatMap(it -> it.table().hosts().stream())
        .map(it -> it.map(hosts::indexOf).orElse(-1))
        .toList();
  }

  @Test
  void nothingIsAssignedUntilEveryInitialMemberHasReported() {
    assertThat(owners(INITIAL)).isEmpty();
    report(1, 4, List.of(0));
    assertThat(owners(INITIAL)).containsExactly(1, 0);
  }

  @Test
  void partitionOfARemovedMemberMovesOnlyAfterTheMargin() {
    report(1, 4, List.of(0));
    state.update(1, MemberStatus.removed(), false);
    assertThat(owners(INITIAL)).containsExactly(-1, 0);
    state.remove(1);
    assertThat(owners(INITIAL)).containsExactly(0, 0);
  }

  @Test
  void rowsAreAllowedOnlyOnceEveryHostCanReadThem() {
    report(1, 3, List.of());
    state.decide(List.of(2), INITIAL);
    assertThat(state.assignmentOf(0).orElseThrow().table().allowsRows()).isFalse();

    report(1, 4, List.of());
    state.decide(List.of(2), INITIAL);
    assertThat(state.assignmentOf(0).orElseThrow().table().allowsRows()).isTrue();
  }

  @Test
  void level5IsReachedOnlyOnceEveryHostHasIt() {
    report(1, 4, List.of());
    state.decide(List.of(2), INITIAL);
    assertThat(state.assignmentOf(0).orElseThrow().table().hasLevel5()).isFalse();

    report(1, 5, List.of());
    state.decide(List.of(2), INITIAL);
    assertThat(state.assignmentOf(0).orElseThrow().table().hasLevel5()).isTrue();
  }

  @Test
  void missingVoterHoldsBackLevel5UnlessTheJournalHasRecordedIt() {
    state.remove(1);
    state.setLevelOfVoters(4);
    state.decide(List.of(2), INITIAL);
    assertThat(state.assignmentOf(0).orElseThrow().table().hasLevel5()).isFalse();

    state.setLevelOfVoters(5);
    state.decide(List.of(2), INITIAL);
    assertThat(state.assignmentOf(0).orElseThrow().table().hasLevel5()).isTrue();
  }

  @Test
  void olderBuildGetsNoPartitionOnceLevel5WasReached() {
    report(1, 4, 0, List.of());
    assertThat(owners(new Partitions.View(Partitions.Table.NONE, true, true, true)))
        .containsExactly(0, 0);
  }
}
