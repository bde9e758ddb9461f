/**
 * Keeps system time, randomness, threads and blocking out of a run.
 *
 * <p><b>Problem.</b> One {@code System.nanoTime} in a library, or one future on the common pool,
 * makes two runs of a seed differ.
 *
 * <p><b>Guarantee.</b> Inside a step, libraries (Pekko, Scala, Jackson, H2, the clock of
 * OpenTelemetry's SDK, Troupe's journals) get the node's clocks, seeded randomness and the loop's
 * executor instead of the system's. The same calls in application code fail the run, naming class
 * and line, unless the package is virtualised. A {@code ClusterCheck} simulates time, randomness
 * and executors for all packages. Outside a step only the iteration order of sets and maps changes.
 *
 * <p><b>What is intercepted.</b>
 *
 * <ul>
 *   <li>Time ({@code System.nanoTime}, {@code currentTimeMillis}, {@code Instant.now}, {@code
 *       Clock.systemUTC}, local dates) and randomness ({@code new Random()}, {@code
 *       ThreadLocalRandom}, {@code SplittableRandom}, {@code SecureRandom}, {@code Math.random},
 *       {@code UUID.randomUUID}), also as method references: simulated for libraries and
 *       virtualised packages, forbidden elsewhere.
 *   <li>The {@code ...Async} methods of {@code CompletableFuture} and {@code CompletionStage}
 *       without an executor: they run on the loop in libraries, and are forbidden in application
 *       code.
 *   <li>Waits. In a function that Troupe calls, such as a job, those of {@link
 *       dev.troupe.simulation.guard.Waits} take simulated time. In an actor, sleeping and waiting
 *       for an incomplete future are forbidden.
 *   <li>{@code Await.result} in libraries that wait for an actor they have just started: the node
 *       runs its tasks inside the same step.
 *   <li>The creation of Pekko's remoting: inside a step, the simulated one is used.
 *   <li>The creation of remote addresses and paths: all nodes share them.
 *   <li>An exception that stops a typed actor, of which its parent may not be notified.
 *   <li>Threads ({@code new Thread}, {@code Thread.start}, thread builders, {@code
 *       Executors.new...}, pools, {@code Timer}, {@code orTimeout}, {@code delayedExecutor},
 *       parallel streams): forbidden in application code, and as method references where those are
 *       created. A virtualised package may use them at its own risk.
 *   <li>Opening files, sockets and processes: likewise forbidden in the steps of nodes, but allowed
 *       in the test's own actions ({@code Simulation.after}).
 *   <li>Binding Pekko HTTP: it succeeds without a port. A URL of the class path may be opened.
 *   <li>Pekko IO and the clients of Pekko HTTP: forbidden in the steps of nodes. Like the JDK's
 *       sockets, they throw, so that nothing is opened. Pekko Management uses the simulated
 *       network.
 *   <li>A Scala {@code Future} or a {@code CompletionStage} on a real thread pool, such as {@code
 *       ExecutionContext.global}: forbidden; in a virtualised package it runs on the loop.
 *   <li>{@code Set.of}, {@code Map.of}, {@code copyOf}, {@code ofEntries} and collectors to sets
 *       and maps: in all classes they keep insertion order instead of depending on the JVM's random
 *       salt.
 *   <li>{@code new HashMap} and {@code new HashSet} in application code also keep insertion order,
 *       so that identity hash codes, such as those of enums, have no effect. {@code
 *       System.identityHashCode} is forbidden, and returns a per-run number in virtualised
 *       packages.
 *   <li>The tasks of a phase of Pekko's coordinated shutdown: they start in the order of their
 *       registration.
 *   <li>A static initializer that runs in a step: it gets a fixed time, and randomness that depends
 *       only on its class.
 *   <li>A random generator in a static field, even a seeded one: steps use the node's instead.
 *   <li>Pekko's static counters, and a static {@code AtomicInteger} or {@code AtomicLong} of a
 *       virtualised package: they start again in each run. The latter keeps its value once the test
 *       uses it outside a step, or two concurrent runs do.
 *   <li>{@code System.exit} and {@code Runtime.halt} in a node: only the node exits. Its shutdown
 *       hooks are ignored.
 *   <li>In a node of {@code Release.ofMain}: the creation of the ActorSystem, and the waits of the
 *       main method ({@code ProcessSites}).
 *   <li>The failures that Pekko restarts, resumes or retries ({@code RetrySites}).
 *   <li>The sharded daemon processes that a node declares ({@code DaemonSites}).
 *   <li>The start and end of streams, and the elements that they drop ({@code StreamSites}).
 *   <li>Any message, timer or task from another thread, no matter what created the thread.
 *   <li>A step that exceeds a limit of real time, for any reason.
 * </ul>
 *
 * <p><b>What is not detected.</b> Calls by reflection; calls inside the JDK; {@code Set.of} with
 * two or more elements as a method reference; other mutable static state, such as a cache, an
 * {@code int} or a lazily created id; a time or random value that a static initializer stored
 * outside a step; sets in static fields that were initialized before the JVM's first simulation;
 * the order of {@code ConcurrentHashMap}, {@code IdentityHashMap} and subclasses of {@code HashMap}
 * for keys with identity hash codes; such a hash code used as a number; the methods of {@code
 * java.io.File}. To find these, run one seed in two JVMs and compare {@code trace().hash()}. The
 * hash covers the classes, recipients and times of messages, but not their contents; to compare a
 * value, report it to {@code NodeContext.trace()}.
 *
 * <p><b>Classes.</b> {@link dev.troupe.simulation.guard.Guard} installs a class file transformer.
 * {@code CallSites} rewrites calls according to {@code Replacement} and {@code ForbiddenCalls}.
 * {@code EscapeSites} routes sockets and pools to {@link dev.troupe.simulation.guard.Escapes}.
 * {@code StaticSites} routes static state to {@link dev.troupe.simulation.guard.Statics}. {@link
 * dev.troupe.simulation.guard.Ambient} and {@link dev.troupe.simulation.guard.OrderedCollections}
 * implement the replacements, and {@link dev.troupe.simulation.guard.Watchdog} detects blocked
 * steps.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.simulation.guard;

import org.apiguardian.api.API;
