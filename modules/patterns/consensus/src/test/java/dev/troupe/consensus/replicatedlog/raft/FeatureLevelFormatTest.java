package dev.troupe.consensus.replicatedlog.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Event;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.consensus.replicatedlog.SizeLimits;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.CborForm;
import dev.troupe.consensus.state.ReplicatedState;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.consensus.state.Step;
import dev.troupe.consensus.state.TypedMachine;
import dev.troupe.core.Bytes;
import dev.troupe.core.StoredForms;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.Trace;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The entries, snapshots and messages of each feature level are read with the same meaning. */
class FeatureLevelFormatTest {

  /** The names of the protocol and its records are in the golden files. */
  interface Stock {
    record Put(String key, int amount) implements Ask.Change<Amount> {}

    record Get(String key) implements Ask<Amount> {}

    record Amount(int amount) {}
  }

  record Amounts(PSortedMap<String, Integer> byKey) implements ReplicatedState<Amounts> {
    @Override
    public Step<Amounts> apply(Ask.Change<?> change, long moment) {
      var put = (Stock.Put) change;
      return Step.of(
          new Amounts(byKey.plus(put.key(), put.amount())), new Stock.Amount(put.amount()));
    }

    @Override
    public Optional<?> answer(Ask<?> query) {
      return Optional.of(new Stock.Amount(byKey.get(((Stock.Get) query).key())));
    }
  }

  private static final CborForm<Amounts> CODEC = new CborForm<>(Amounts.class, Stock.class);

  private static Machine machine() {
    var group = new StateGroup<>("stock", new Amounts(TreePMap.empty()), CODEC);
    return new Machine(
        new TypedMachine<>(group, Trace.none()), new ReplicatedLogSettings.Clients(8, 8));
  }

  private static Bytes bytes(Object message) {
    return new Bytes(CODEC.bytes(message));
  }

  @ParameterizedTest
  @ValueSource(ints = {FeatureLevel.LEVEL_1, FeatureLevel.LEVEL_2})
  void dataOfEachLevelIsReadUnchanged(int level) {
    var node = new NodeId("node-1");
    var limits = TreePMap.singleton(SizeLimits.MAX_REPLY_BYTES, 1_000L);
    var members =
        Members.of(List.of(node)).ruledBy(new Rules(Optional.empty(), 8, 8, limits, level));
    var put = new Entry.Command(2, 1, bytes(new Stock.Put("app/settings", 5)));
    var entries =
        List.of(
            new Entry(1, 1, new Entry.NewMembers(members)),
            new Entry(2, 1, new Entry.NewSession()),
            new Entry(3, 1, put, 1_500));
    var writer = machine();
    entries.forEach(writer::apply);
    var appended = new Event.Appended(entries);
    var message = new Letter("stock", node, 1, new Letter.EntriesLost(5), 6, level);
    var installed = new Event.Installed(new Snapshot(3, 1, members, writer.image().get()));

    var stored =
        StoredForms.read(
            getClass(), "level-" + level + ".txt", List.of(appended, message, installed));
    assertThat(stored).startsWith(appended, message);
    var snapshot = ((Event.Installed) stored.getLast()).snapshot();
    assertThat(snapshot.members()).isEqualTo(members);
    var reader = machine();
    reader.restore(snapshot);
    assertThat(reader.millis()).isEqualTo(1_500);
    assertThat(reader.peek(put)).isEqualTo(new Sessions.Done(3, bytes(new Stock.Amount(5))));
    assertThat(reader.query(bytes(new Stock.Get("app/settings"))))
        .isEqualTo(bytes(new Stock.Amount(5)));
  }

  /** A group is forced, and then lifted at two clocks that are 16,160 tokens apart. */
  @Test
  void liftedTokensAreReadUnchangedFromTheLogAndFromASnapshot() {
    long forced = (1L << 50) + 1_000;
    var rules = new Rules(Optional.empty(), 8, 8, TreePMap.empty(), FeatureLevel.LEVEL_4);
    var members = Members.of(List.of(new NodeId("node-1"))).ruledBy(rules);
    var entries =
        List.of(
            new Entry(1, 1, new Entry.NewMembers(members)),
            new Entry(2, 1, Machine.skippingTokens(forced)),
            new Entry(3, 2, Machine.liftingTokens(forced - 160)),
            new Entry(4, 3, Machine.liftingTokens(forced + 16_000)));
    var writer = machine();
    entries.forEach(writer::apply);
    var installed = new Event.Installed(new Snapshot(4, 3, members, writer.image().get()));

    var stored =
        StoredForms.read(
            getClass(), "level-4.txt", List.of(new Event.Appended(entries), installed));
    var fromLog = machine();
    ((Event.Appended) stored.getFirst()).entries().forEach(fromLog::apply);
    var fromSnapshot = machine();
    fromSnapshot.restore(((Event.Installed) stored.getLast()).snapshot());
    assertThat(List.of(fromLog.leader(), fromSnapshot.leader()))
        .containsOnly(new LeaderToken(3, forced + 1_010, new TokenBase(forced, forced - 160)));
  }
}
