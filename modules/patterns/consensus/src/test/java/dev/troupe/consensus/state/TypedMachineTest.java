package dev.troupe.consensus.state;

import static dev.troupe.consensus.replicatedlog.FeatureLevel.INITIAL;
import static dev.troupe.consensus.replicatedlog.FeatureLevel.LEVEL_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.core.trace.Trace;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TypedMachineTest {

  record NewCommand() implements Change<Level> {
    @Override
    public int requiredFeatureLevel() {
      return LEVEL_1;
    }
  }

  record Level(int level) implements ReplicatedState<Level> {
    @Override
    public Step<Level> apply(Change<?> change, long moment) {
      return Step.of(this, this);
    }

    @Override
    public Optional<?> answer(Ask<?> question) {
      return Optional.of(this);
    }

    @Override
    public Level atFeatureLevel(int other) {
      return new Level(other);
    }
  }

  private final StateForm<Level> form = new CborForm<>(Level.class, TypedMachineTest.class);
  private final TypedMachine<Level> machine =
      new TypedMachine<>(new StateGroup<>("levels", new Level(INITIAL), form), Trace.none());

  @Test
  void commandIsRejectedBelowItsFeatureLevel() {
    byte[] command = form.bytes(new NewCommand());
    assertThat(machine.fault(command, INITIAL).orElseThrow()).contains("needs feature level 1");
    assertThat(machine.fault(command, LEVEL_1)).isEmpty();
  }

  @Test
  void restoredStateHasTheLevelOfTheGroup() {
    byte[] snapshot = machine.snapshot();
    machine.featureLevelIs(LEVEL_1);
    machine.restore(snapshot);
    assertThat(form.message(machine.apply(1, form.bytes(new NewCommand()))))
        .isEqualTo(new Level(LEVEL_1));
  }
}
