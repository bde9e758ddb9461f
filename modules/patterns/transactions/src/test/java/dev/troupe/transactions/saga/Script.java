package dev.troupe.transactions.saga;

import dev.troupe.transactions.saga.Participant.Perform;
import java.util.ArrayList;
import java.util.List;

/**
 * The scripted faults of the services, and the outcome that the saga must have despite any crashes.
 *
 * @param refused actions that are refused
 * @param lost actions whose first answer is lost
 * @param silent actions that are done and never answered
 * @param overloaded actions that get {@code Overloaded} twice
 */
record Script(
    String name,
    List<String> refused,
    List<String> lost,
    List<String> silent,
    List<String> overloaded,
    SagaStatus end) {

  static final Script HAPPY = of("all goes well", SagaStatus.COMPLETED);
  static final Script NO_PARCEL = of("ship is refused", SagaStatus.COMPENSATED).refusing("ship");

  /** Returns a script for each fault at each step. */
  static List<Script> all() {
    var scripts = new ArrayList<Script>();
    scripts.add(HAPPY);
    scripts.add(NO_PARCEL);
    for (String step : List.of("reserve", "check", "charge")) {
      scripts.add(of(step + " is refused", SagaStatus.COMPENSATED).refusing(step));
    }
    scripts.add(
        of("both of a stage are refused", SagaStatus.COMPENSATED).refusing("reserve", "check"));
    scripts.add(of("book is refused after the pivot", SagaStatus.PARKED).refusing("book"));
    for (String step : List.of("reserve", "check", "charge", "ship", "book")) {
      scripts.add(of("the answer to " + step + " is lost", SagaStatus.COMPLETED).losing(step));
    }
    scripts.add(
        of("the answers to the undoing are lost", SagaStatus.COMPENSATED)
            .refusing("ship")
            .losing("unreserve", "uncharge"));
    scripts.add(of("charge is never answered", SagaStatus.COMPENSATED).silencing("charge"));
    scripts.add(of("ship is never answered", SagaStatus.PARKED).silencing("ship"));
    scripts.add(of("uncharge is refused", SagaStatus.PARKED).refusing("ship", "uncharge"));
    scripts.add(
        new Script(
            "all are overloaded",
            List.of(),
            List.of(),
            List.of(),
            List.of("reserve", "check", "charge", "ship", "book"),
            SagaStatus.COMPLETED));
    return scripts;
  }

  private static Script of(String name, SagaStatus end) {
    return new Script(name, List.of(), List.of(), List.of(), List.of(), end);
  }

  private Script refusing(String... what) {
    return new Script(name, List.of(what), lost, silent, overloaded, end);
  }

  private Script losing(String... what) {
    return new Script(name, refused, List.of(what), silent, overloaded, end);
  }

  private Script silencing(String... what) {
    return new Script(name, refused, lost, List.of(what), overloaded, end);
  }

  /** Returns the faults for one run. */
  Service.Faults faults() {
    var answered = new ArrayList<String>();
    var putOff = new ArrayList<String>();
    return new Service.Faults() {
      @Override
      protected boolean refuses(Perform perform) {
        return refused.contains(perform.what());
      }

      @Override
      protected boolean loses(Perform perform) {
        String what = perform.what();
        boolean first = lost.contains(what) && !answered.contains(what);
        answered.add(what);
        return first || silent.contains(what);
      }

      @Override
      protected boolean overloaded(Perform perform) {
        putOff.add(perform.what());
        return overloaded.contains(perform.what())
            && putOff.stream().filter(perform.what()::equals).count() <= 2;
      }
    };
  }

  @Override
  public String toString() {
    return name;
  }
}
