package dev.troupe.simulation.kernel;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * The run queue, clock and alarms of a run. It is confined to the thread that created it and its
 * {@link SimulatedThread}s, except for {@link #admit(String)}, {@link #fail} and the methods marked
 * thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class Loop {

  /** The wall-clock time at which every run starts: 2025-01-01T00:00:00Z. */
  public static final long EPOCH_MILLIS = 1_735_689_600_000L;

  private static final long MAX_STEPS_AT_ONCE = 2_000_000;
  private static final ThreadLocal<Loop> RUNNING = new ThreadLocal<>();

  /**
   * Replaces an alarm's task when its host dies. It still becomes ready, because the number of
   * ready tasks determines the schedule of a seed.
   */
  private static final Task OF_DEAD_HOST = new Task(null, "dead", "", () -> {});

  final ThreadTable threads = new ThreadTable();
  private final Thread thread = Thread.currentThread();
  private final RandomGenerator schedule;
  private final RunTrace trace;
  private final List<Task> ready = new ArrayList<>();
  private final Alarms alarms = new Alarms();
  private final List<String> virtualised = new ArrayList<>();
  private boolean simulatesAllPackages;
  private Optional<SortedSet<String>> clockReads = Optional.empty();
  private final Map<Object, Integer> counters = new IdentityHashMap<>(); // never iterated
  private final Map<Object, Integer> numbers = new IdentityHashMap<>(); // never iterated
  private final RunStatics statics = new RunStatics();
  private StepObserver observer; // null unless the run is recorded
  private BiPredicate<String, Double> rarePaths = (name, probability) -> false;
  private long breakAt; // no step has the number 0
  private Host host;
  private boolean entered; // caches RUNNING.get() == this, which costs as much as a small step
  private long now;
  private long spent;

  /** The latest time that any step has reached by spending it. */
  private long furthest;

  private boolean spendsOnlyInSteps;
  private long stepsNow;
  private long scheduled;
  // There is one writer, and the watchdog's thread needs only opaque reads.
  private final AtomicLong steps = new AtomicLong();
  private final AtomicBoolean inStep = new AtomicBoolean();
  private volatile Problem problem;
  private volatile boolean isOver;

  /**
   * @param schedule chooses among the ready tasks
   */
  public Loop(RandomGenerator schedule, RunTrace trace) {
    this.schedule = schedule;
    this.trace = trace;
  }

  /** Returns the loop that is running a step on this thread, or {@code null}. */
  public static Loop running() {
    Loop newest = RUNNING.get();
    return newest != null && newest.inStep.getPlain() ? newest : null;
  }

  /** Returns the owner of the current step. */
  public Host host() {
    return host;
  }

  /**
   * Returns the nanoseconds since the start of the run, including those spent by the current step.
   */
  public long nanos() {
    return now + spent;
  }

  /** Returns when the current step began. */
  public long stepBegan() {
    return now;
  }

  /** Spends time in the current step, which delays its further effects. */
  public void spend(long nanos) {
    if (!spendsOnlyInSteps || inStep.getPlain()) {
      spent += nanos;
      furthest = Math.max(furthest, nanos());
    }
  }

  /** Sets whether time spent outside a step is ignored. Otherwise it delays all later steps. */
  public void spendOnlyInSteps(boolean only) {
    spendsOnlyInSteps = only;
  }

  /** Returns the number of steps so far. Thread-safe. */
  public long steps() {
    return steps.getOpaque();
  }

  /** Returns whether a step is running. Thread-safe. */
  public boolean inStep() {
    return inStep.getOpaque();
  }

  public Thread thread() {
    return thread;
  }

  /** Returns the real thread that runs the current step. Thread-safe. */
  public Thread runningThread() {
    return threads.running;
  }

  /** Ends the threads of dead hosts before the next step, and releases their timers' tasks. */
  public void hostDied() {
    threads.hasDeadHost = true;
    alarms.replaceAll(it -> !isAlive(it), OF_DEAD_HOST);
  }

  private static boolean isAlive(Task task) {
    return task.host() != null && task.host().alive();
  }

  /** Runs the body of a simulated thread, for which this is the running loop. */
  void runAttached(Runnable body) {
    RUNNING.set(this);
    try {
      body.run();
    } finally {
      RUNNING.remove();
    }
  }

  /** Returns the problem that stops the run, or {@code null}. Thread-safe. */
  public Problem problem() {
    return problem;
  }

  /** Stops the run. Only the first problem is kept. Thread-safe. */
  public synchronized void fail(String message, Throwable cause) {
    if (problem == null) {
      problem = new Problem(message, cause);
    }
  }

  /** Returns whether the caller is on the loop's thread, and stops the run if it is not. */
  public boolean admit(String what) {
    if (Thread.currentThread() == threads.running) {
      return true;
    }
    StackTraceElement[] stack = Thread.currentThread().getStackTrace();
    fail(
        "%s came from thread '%s', at %s: the seed does not control other threads. Use the node's own"
                .formatted(what, Thread.currentThread().getName(), CallerFrame.of(stack))
            + " actors and dispatchers instead",
        new Throwable("the foreign thread was here"));
    return false;
  }

  public RunStatics statics() {
    return statics;
  }

  /** Returns whether the run has finished. Thread-safe. */
  public boolean isOver() {
    return isOver;
  }

  /** Returns how often this run has called this method with the key before. */
  public int count(Object key) {
    return counters.merge(key, 1, Integer::sum) - 1;
  }

  /** Numbers objects by identity in order of first use, starting at 0 in each run. */
  public int number(Object key) {
    Integer known = numbers.putIfAbsent(key, numbers.size());
    return known == null ? numbers.size() - 1 : known;
  }

  /** Gives these packages simulated time and randomness instead of failing the run. */
  public void virtualise(List<String> packages) {
    virtualised.addAll(packages);
  }

  /** Gives every package simulated time and randomness, but no threads, files or sockets. */
  public void simulateAllPackages() {
    simulatesAllPackages = true;
  }

  /** Starts to collect the lines of the application that read the system's clock. */
  public void noteClockReads() {
    clockReads = Optional.of(new TreeSet<>());
  }

  /** Returns the set that collects those lines, if they are collected. */
  public Optional<SortedSet<String>> clockReads() {
    return clockReads;
  }

  public boolean simulatesAllPackages() {
    return simulatesAllPackages;
  }

  /** Returns whether a class is in a virtualised package. */
  public boolean virtualises(String className) {
    return virtualised.stream()
        .anyMatch(name -> className.startsWith(name + ".") || className.equals(name));
  }

  /** Sets the observer of all further steps. */
  public void observe(StepObserver by) {
    observer = by;
  }

  /** Returns a number that grows with each trace entry and each scheduled task. */
  public long effects() {
    return trace.size() + scheduled;
  }

  /** Every task passes through here when it is scheduled. */
  Task withCause(Task task) {
    scheduled++;
    return observer == null ? task : observer.withCause(task);
  }

  /** Calls the {@link Breakpoint} before the step with this number. */
  public void breakAt(long step) {
    breakAt = step;
  }

  /** Sets what decides {@link #takesRarePath}. */
  public void decideRarePathsBy(BiPredicate<String, Double> decision) {
    rarePaths = decision;
  }

  /** Returns whether the current step takes a rare path of the application. */
  public boolean takesRarePath(String name, double probability) {
    return rarePaths.test(name, probability);
  }

  /** Makes a task ready to run. */
  public void submit(Task task) {
    if (spent > 0) {
      at(nanos(), task);
    } else {
      ready.add(withCause(task));
    }
  }

  /** Makes a task ready at the given loop time. */
  public Alarm at(long nanos, Task task) {
    return alarms.add(Math.max(now, nanos), withCause(task));
  }

  /** Returns the current host's executor for futures that specify none. */
  public Executor executor() {
    Host owner = host;
    return body -> {
      if (admit("a future's continuation")) {
        submit(new Task(owner, "future", Names.of(body), body));
      }
    };
  }

  /**
   * Runs one step, or advances the clock to the next alarm.
   *
   * @return false if nothing is due until {@code limit}; the clock is then at the limit
   */
  public boolean step(long limit) {
    threads.betweenSteps(this);
    if (ready.isEmpty()) {
      if (alarms.isEmpty() || alarms.nextTime() > limit) {
        now = Math.max(now, limit);
        return false;
      }
      advance(alarms.nextTime());
      return true;
    }
    int chosen = ready.size() == 1 ? 0 : schedule.nextInt(ready.size());
    Task task = ready.get(chosen);
    Task end = ready.removeLast();
    if (chosen < ready.size()) {
      ready.set(chosen, end);
    }
    run(task);
    return true;
  }

  /**
   * Supports libraries that start an actor and block until it responds. Runs the host's ready
   * tasks, newest first, inside the current step, until the condition holds or none is left. No
   * time passes, except what those tasks spend.
   */
  public void await(BooleanSupplier over) {
    Host waiting = host;
    while (waiting.alive() && !over.getAsBoolean()) {
      Task task = takeNext(waiting, it -> it.host() == waiting && startsStreams(it));
      if (task == null) {
        task = takeNext(waiting, it -> it.host() == waiting);
      }
      if (task != null) {
        take(task);
      } else if (furthest > nanos()) {
        spent = furthest - now; // what a nested step sent after its disk access is due only then
      } else {
        return;
      }
    }
  }

  /** These come first: any other step may need the materializer that is being started. */
  private static boolean startsStreams(Task task) {
    String actor = task.subject().toString();
    return actor.equals("/system") || actor.equals("/system/Materializers");
  }

  private Task takeNext(Host waiting, Predicate<Task> wanted) {
    Task task = takeReady(wanted);
    if (task == null) {
      task = alarms.takeDue(wanted, nanos()); // submitted after this step spent time
    }
    return task == null ? waiting.takeQueued(wanted) : task;
  }

  /**
   * Application actors come last: one that waits for the same thing, such as the start of streams,
   * would deadlock inside this step.
   */
  private Task takeReady(Predicate<Task> wanted) {
    int last = -1;
    for (int i = ready.size() - 1; i >= 0; i--) {
      Task task = ready.get(i);
      if (wanted.test(task) && !task.subject().toString().startsWith("/user")) {
        return ready.remove(i);
      }
      last = last < 0 && wanted.test(task) ? i : last;
    }
    return last < 0 ? null : ready.remove(last);
  }

  private void advance(long to) {
    if (to > now) {
      stepsNow = 0;
    }
    now = to;
    while (!alarms.isEmpty() && alarms.nextTime() == to) {
      Task task = alarms.removeNext().take();
      if (task != null) {
        ready.add(task);
      }
    }
  }

  private void run(Task task) {
    if (!isAlive(task)) {
      return;
    }
    if (task.host().paused()) {
      task.host().hold(task);
      return;
    }
    if (!task.host().admits(task)) {
      return;
    }
    take(task);
  }

  private void take(Task task) {
    if (++stepsNow > MAX_STEPS_AT_ONCE) {
      fail(
          "no time passes, probably an endless exchange of messages: more than %d steps at %.6f s; the latest is %s of %s at %s"
              .formatted(
                  MAX_STEPS_AT_ONCE, now / 1e9, task.kind(), task.subject(), task.host().name()),
          null);
      return;
    }
    trace.add(nanos(), task.host().label(), task.kind(), "", task.subject());
    as(task.host(), task.body());
  }

  /** Adds an effect of the current step to the trace. */
  public void note(String kind, String what, CharSequence subject) {
    trace.add(nanos(), host == null ? "" : host.label(), kind, what, subject);
    if (observer != null) {
      observer.noted(kind, what, subject);
    }
  }

  /** Creates a label for a text that occurs often in the trace. */
  public Label label(String text) {
    return trace.label(text);
  }

  int define(String text) {
    return trace.define(text);
  }

  /** Returns a shared label for a text that is the same on many nodes. */
  public Label sharedLabel(String text) {
    return trace.shared(text);
  }

  /** Runs an action immediately as a step of the given host. */
  public void as(Host acting, Runnable body) {
    Host before = host;
    SimulatedThread threadBefore = threads.current;
    Loop outer = entered ? this : enter();
    boolean nested = inStep.getPlain();
    long spentBefore = spent;
    if (steps.getPlain() + 1 == breakAt) {
      Breakpoint.reached(breakAt, acting.name());
    }
    host = acting;
    threads.current = null;
    inStep.setOpaque(true);
    steps.setOpaque(steps.getPlain() + 1);
    try {
      body.run();
    } finally {
      inStep.setOpaque(nested);
      host = before;
      threads.current = threadBefore;
      spent = spentBefore;
      if (outer != this) {
        outer.enter();
      }
    }
  }

  /**
   * Makes this the thread's loop, and returns the loop to restore afterwards, which can be this
   * one.
   */
  private Loop enter() {
    Loop before = RUNNING.get();
    if (before != null) {
      before.entered = false;
    }
    RUNNING.set(this);
    entered = true;
    return before != null && before.inStep.getPlain() ? before : this;
  }

  /** Releases the thread's reference to a finished run. */
  public void leave() {
    threads.betweenSteps(this);
    isOver = true;
    if (entered) {
      RUNNING.remove();
      entered = false;
    }
  }
}
