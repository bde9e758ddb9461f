/**
 * Runs Troupe in a Spring Boot application. An application uses its beans, and a test also {@link
 * dev.troupe.spring.TroupeTestNode}.
 *
 * <h2>Properties</h2>
 *
 * <ul>
 *   <li>Each setting of a library with a {@code reference.conf} is a property and an environment
 *       variable, such as {@code jdbc-journal.slick.db.url} and {@code JDBC_JOURNAL_SLICK_DB_URL}.
 *   <li>A setting that only your {@code application.conf} defines, such as {@code orders.url}, is
 *       overridden by a property of that name. An environment variable alone does not override it,
 *       because an unrelated one could have its name. To use one, write {@code orders.url =
 *       ${?ORDERS_URL}} in the file.
 *   <li>Properties without a dot stay Spring's own, and so do those below {@code spring}, {@code
 *       server}, {@code management}, {@code logging} and {@code info}.
 *   <li>Spring's spellings work: {@code nodeName}, {@code a,b,c}, {@code P7D} and {@code 512KB}. As
 *       in HOCON, {@code MB} and {@code GB} are powers of ten, unlike {@code MiB} and {@code GiB}.
 *   <li>An entry of a map, such as a Jackson migration, can be set as a property, but not as an
 *       environment variable.
 * </ul>
 *
 * <h2>Versions</h2>
 *
 * <p>Spring Boot's dependency management chooses the version of Jackson. For a newer patch, set
 * {@code jackson-2-bom.version} in Spring Boot 4, or {@code jackson-bom.version} in Spring Boot
 * 3.5. The JVM warns that Pekko uses {@code sun.misc.Unsafe}, unless you pass {@code
 * --sun-misc-unsafe-memory-access=allow}.
 *
 * <h2>Transactions</h2>
 *
 * <p>{@code troupe.calls.in-transaction} applies to {@code start}, {@code run}, {@code
 * startWithSignal}, {@code signal} and {@code enqueue}. It allows them in a read-only or suspended
 * transaction, and after the commit. It does not detect a call on another thread, or in a reactive
 * transaction.
 *
 * <p>A transactional method that has added a {@code SqlInbox} key rolls back on any exception,
 * unless its {@code noRollbackFor} names that exception. All other methods keep Spring's rules. If
 * such a method is called on {@code this}, it has no transaction, and {@code SqlInbox} fails the
 * step, also if the pool has {@code auto-commit=false}. If such a pool is used without any
 * transactional method, the starter only logs a warning, since your code may commit by itself.
 *
 * <h2>Lifecycle</h2>
 *
 * <p>With {@code spring.main.lazy-initialization}, beans that inject Troupe, directly or through
 * other beans, are still created at startup. Mark a bean as not lazy if it only looks Troupe up in
 * the context.
 *
 * <p>While a context is stopped, or paused by the test cache, a single node starts no step, job or
 * outbox message. Its open calls, views and leader tasks continue. A member of a larger cluster
 * leaves the cluster on {@code stop()}, so you must restart the application.
 *
 * <p>When a context closes, Troupe first waits for its open calls. For up to 60 s more, it serves
 * the tasks that an executor awaits while it is destroyed. Those can enqueue jobs and start sagas,
 * but cannot acquire locks.
 *
 * <p>With {@code spring.threads.virtual.enabled}, Spring does not wait for {@code @Async} and
 * {@code @Scheduled} methods, and their calls to Troupe can fail with {@code UnavailableException}.
 * Set {@code await-termination=true} and an {@code await-termination-period} of at most 60 s, under
 * both {@code spring.task.execution.shutdown} and {@code spring.task.scheduling.shutdown}.
 *
 * <h2>Tests</h2>
 *
 * <p>The node of a test context never ends the JVM. It ignores the folders, node names, voters,
 * ports and {@code troupe.production} from your main resources, external files and environment
 * variables. To set one of these for a test, use its annotations, dynamic properties or
 * initializers, a test resource, or a system property. A test that sets {@code troupe.voters},
 * {@code pekko.cluster.seed-nodes} or {@code troupe.production=true} gets that cluster, with all
 * your settings for it. Skip time only on a single node. A context that you start yourself, with
 * {@code SpringApplication} or {@code ApplicationContextRunner}, is an ordinary node.
 */
@NullMarked
package dev.troupe.spring;

import org.jspecify.annotations.NullMarked;
