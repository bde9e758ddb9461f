package dev.troupe.scenarios.coordination;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Awaited;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.ReplicatedState;
import dev.troupe.consensus.state.StateForm;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.consensus.state.Step;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.CoordinationSettings;
import dev.troupe.coordination.CoordinationState;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.SortedMap;

/** The coordination state machine with one defect. */
record DefectiveCoordination(CoordinationState state, Lack lack)
    implements ReplicatedState<DefectiveCoordination> {

  /** The defect. */
  interface Lack {

    /** Applies the change, possibly incorrectly. */
    default Step<CoordinationState> apply(CoordinationState state, Change<?> change, long time) {
      return state.apply(change, time);
    }

    /** Returns the time that the state machine uses instead of the log time. */
    default long time(long ofTheGroup) {
      return ofTheGroup;
    }

    /** Transforms the response to a query. */
    default Object told(Object answer) {
      return answer;
    }
  }

  static StateGroup<DefectiveCoordination> group(CoordinationSettings settings, Lack lack) {
    var whole = Coordination.group(settings);
    return new StateGroup<>(
        whole.name(),
        new DefectiveCoordination(whole.empty(), lack),
        new StateForm<>() {
          @Override
          public byte[] bytes(Object message) {
            return whole.form().bytes(message);
          }

          @Override
          public Object message(byte[] bytes) {
            return whole.form().message(bytes);
          }

          @Override
          public void write(Object image, OutputStream to) throws IOException {
            whole.form().write(image, to);
          }

          @Override
          public DefectiveCoordination read(InputStream from, DefectiveCoordination empty)
              throws IOException {
            return new DefectiveCoordination(whole.form().read(from, empty.state()), lack);
          }
        });
  }

  private Step<DefectiveCoordination> with(Step<CoordinationState> step) {
    return new Step<>(new DefectiveCoordination(step.state(), lack), step.reply(), step.touched());
  }

  @Override
  public Step<DefectiveCoordination> apply(Change<?> change, long time) {
    return with(lack.apply(state, change, lack.time(time)));
  }

  @Override
  public Step<DefectiveCoordination> pass(long time) {
    return with(state.pass(lack.time(time)));
  }

  @Override
  public boolean needsTime() {
    return true;
  }

  @Override
  public long nextDue() {
    return state.nextDue();
  }

  @Override
  public Optional<?> answer(Ask<?> question) {
    return state.answer(question).map(lack::told);
  }

  @Override
  public Optional<?> answerAfter(DefectiveCoordination before, Awaited<?> question) {
    return state.answerAfter(before.state, question).map(lack::told);
  }

  @Override
  public Optional<?> soFar(Awaited<?> question) {
    return state.soFar(question);
  }

  @Override
  public DefectiveCoordination limitedBy(SortedMap<String, Long> limits) {
    return new DefectiveCoordination(state.limitedBy(limits), lack);
  }

  @Override
  public Object image() {
    return state.image();
  }

  @Override
  public DefectiveCoordination withImage(Object image) {
    return new DefectiveCoordination(state.withImage(image), lack);
  }
}
