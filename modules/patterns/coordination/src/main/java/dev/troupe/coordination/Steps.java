package dev.troupe.coordination;

import dev.troupe.consensus.state.Step;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;

/** Combines several steps into one, which has all their topics and events in order. */
@API(status = API.Status.INTERNAL)
public final class Steps {

  private final List<String> touched = new ArrayList<>();
  private final List<Step.Event> events = new ArrayList<>();

  /** Adds a step, and returns its state. */
  public <S> S take(Step<S> step) {
    touched.addAll(step.touched());
    events.addAll(step.events());
    return step.state();
  }

  /** Returns the combined step, without a reply. */
  public <S> Step<S> endingIn(S state) {
    return new Step<>(state, null, touched, events);
  }
}
