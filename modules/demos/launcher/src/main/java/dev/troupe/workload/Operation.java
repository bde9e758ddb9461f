package dev.troupe.workload;

import org.apiguardian.api.API;

/**
 * A request that clients can send to a node. {@link Plan#operation} creates it.
 *
 * @param <I> the type of its argument
 * @param <O> the type of its result
 */
@API(status = API.Status.EXPERIMENTAL)
public final class Operation<I, O> {
  private final String name;
  final Class<I> argument;
  final Class<O> result;

  Operation(String name, Class<I> argument, Class<O> result) {
    this.name = name;
    this.argument = argument;
    this.result = result;
  }

  /** Returns its name in histories and reports. */
  public String name() {
    return name;
  }

  @Override
  public String toString() {
    return name;
  }
}
