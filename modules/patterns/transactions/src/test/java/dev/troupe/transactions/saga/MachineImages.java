package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.idempotent.Sessions;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs one real {@link SagaMachine} from any of its earlier states. An image is the number of such
 * a state. It is taken by reflection, so that a field which is added later is part of it.
 */
final class MachineImages {
  static final RequestKey SAGA = RequestKey.of("flow:1");

  /** These are constant, or only cache, or only deduplicate the start. */
  private static final List<Class<?>> SKIPPED =
      List.of(Definitions.class, PlanCache.class, Sessions.class);

  record Result(int image, List<Saga.Event> events, List<Action> actions) {}

  private record Cause(int image, Input input, Instant now, long timerNumber, int process) {}

  private record View(int image, Instant now) {}

  private record Slot(Object owner, Field field) {}

  private final SagaState state;
  private final SagaMachine machine;
  private final List<Slot> slots = new ArrayList<>();
  private final Numbering<Object> values = new Numbering<>();
  private final Numbering<List<Integer>> images = new Numbering<>();
  private final List<Optional<Progress>> sagas = new ArrayList<>();
  private final Map<Cause, Result> results = new LinkedHashMap<>();
  private final Map<View, Remedies> remedies = new LinkedHashMap<>();
  private final Map<Integer, Integer> recovered = new LinkedHashMap<>();
  private final List<Long> deadLetters = new ArrayList<>();
  private long timerNumber;
  private int process;

  /** Creates the machine, whose empty state has the image 0. */
  MachineImages(CheckedFlow flow) {
    state =
        new SagaState(
            ShardDriver.settings(""),
            Definitions.of(flow.definition()),
            "shard",
            Optional.empty(),
            new WorldEnvironment(flow, () -> process));
    machine =
        new SagaMachine(
            state,
            new Timers(() -> timerNumber),
            new Recovery(1, Recovery.PERMIT_TIMEOUT),
            () -> 0.5);
    findSlots(machine, new ArrayList<>());
    save();
  }

  /**
   * Handles an input. New timers get the given number instead of a count, so that equal states are
   * equal.
   */
  Result handle(int image, Input input, Instant now, long numberOfNewTimers, int inProcess) {
    return results.computeIfAbsent(
        new Cause(image, input, now, numberOfNewTimers, inProcess),
        cause -> {
          load(image);
          timerNumber = numberOfNewTimers;
          process = inProcess;
          Output output = machine.handle(input, now);
          return new Result(save(), output.events(), output.actions());
        });
  }

  /** Returns the image that has only what is stored. */
  int recovered(int image) {
    return recovered.computeIfAbsent(
        image,
        any -> {
          load(image);
          SagaSnapshot stored = state.snapshot();
          load(0);
          state.table().restore(stored.sequence(), stored.sagas(), stored.ended());
          return save();
        });
  }

  Progress saga(int image) {
    return sagas.get(image).orElseThrow();
  }

  /** Returns the number of dead letters besides the saga. */
  long deadLetters(int image) {
    return deadLetters.get(image);
  }

  Remedies remedies(int image, Instant now) {
    return remedies.computeIfAbsent(
        new View(image, now),
        any -> {
          load(image);
          return machine.interventions(now).remedies(SAGA);
        });
  }

  private void findSlots(Object owner, List<Object> seen) {
    seen.add(owner);
    for (Field field : owner.getClass().getDeclaredFields()) {
      if (Modifier.isStatic(field.getModifiers()) || SKIPPED.contains(field.getType())) {
        continue;
      }
      field.setAccessible(true);
      var slot = new Slot(owner, field);
      Object value = read(slot);
      Class<?> type = field.getType();
      if (value instanceof Map
          || value instanceof Collection
          || !Modifier.isFinal(field.getModifiers())) {
        slots.add(slot);
      } else if (type.getPackageName().equals(getClass().getPackageName())
          && !type.isRecord()
          && !type.isInterface()
          && !seen.contains(value)) {
        findSlots(value, seen);
      }
    }
  }

  private int save() {
    int image = images.of(slots.stream().map(it -> values.of(copy(read(it)))).toList());
    if (image == sagas.size()) {
      sagas.add(state.table().find(SAGA));
      deadLetters.add(
          state.table().all().stream()
              .filter(it -> !it.id().equals(SAGA) && state.table().setbacks().isDeadLetter(it.id()))
              .count());
    }
    return image;
  }

  /** The machine's collections hold only immutable values. */
  private static Object copy(Object value) {
    return switch (value) {
      case Map<?, ?> it -> new LinkedHashMap<>(it);
      case Collection<?> it -> List.copyOf(it);
      default -> value;
    };
  }

  @SuppressWarnings("unchecked") // Each collection gets back its own elements.
  private void load(int image) {
    for (int i = 0; i < slots.size(); i++) {
      Object saved = values.get(images.get(image).get(i));
      switch (read(slots.get(i))) {
        case Map<?, ?> it -> {
          it.clear();
          ((Map<Object, Object>) it).putAll((Map<?, ?>) saved);
        }
        case Collection<?> it -> {
          it.clear();
          ((Collection<Object>) it).addAll((Collection<?>) saved);
        }
        default -> write(slots.get(i), saved);
      }
    }
  }

  private static Object read(Slot slot) {
    try {
      return slot.field().get(slot.owner());
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void write(Slot slot, Object value) {
    try {
      slot.field().set(slot.owner(), value);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}
