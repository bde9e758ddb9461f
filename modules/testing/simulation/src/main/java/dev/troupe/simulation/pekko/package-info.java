/**
 * Runs Pekko on the loop, so that an ActorSystem has no threads, clock or network of its own.
 *
 * <p><b>Problem.</b> Behaviors must run unmodified, with timers, asks, stashes, supervision and
 * persistence, so Pekko must run unmodified too.
 *
 * <p><b>Guarantee.</b> A {@link dev.troupe.simulation.pekko.Incarnation} is one incarnation of a
 * node. Its dispatchers queue on the loop, its scheduler sets the loop's alarms, and references to
 * remote actors serialize each message, as in production.
 *
 * <p><b>Classes.</b> {@link dev.troupe.simulation.pekko.LoopDispatcherConfigurator}, {@link
 * dev.troupe.simulation.pekko.LoopScheduler} and {@link
 * dev.troupe.simulation.pekko.SimulatedProvider} replace Pekko's dispatcher, scheduler and
 * provider. {@code SystemConfig} installs them.
 *
 * <p><b>Errors.</b> A message that cannot be serialized, or any call from another thread, fails the
 * run.
 */
package dev.troupe.simulation.pekko;
