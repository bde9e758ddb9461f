/**
 * <b>CQRS</b>, Command Query Responsibility Segregation (Young, <i>CQRS Documents</i>, 2010):
 * commands produce events, and queries read tables that are built from those events.
 *
 * <p><b>Problem.</b> Each actor knows only its own state. A question such as "what did each
 * customer pay per day" needs a table built from the events of all of them. If the offset is saved
 * separately from that table, a crash between the two writes counts events twice or never. And when
 * the table needs another column, it must be rebuilt from the first event while it is being
 * queried.
 *
 * <p><b>Guarantees.</b> Each event is applied exactly once, whatever crashes, because the rows and
 * the offset are committed in one transaction. A view is rebuilt in its own schema, as a new
 * <em>generation</em>, while the old one stays up to date and serves queries. The new one takes
 * over atomically when it has caught up, so queries never see a half-built view or go back in time.
 * A rebuild resumes after a crash. Each query reads a consistent snapshot.
 *
 * <p><b>Rows depend on events alone.</b> A projection reads only the event and its own tables. If
 * it looked up a customer's current address, a rebuild would produce different rows. So events must
 * contain everything that a view needs.
 *
 * <p><b>Failing events.</b> In a view of the {@code Transactions} extension, an event that fails
 * waits in the generation's schema, with the later events of its persistence id, and other events
 * continue. {@code EventRetries} retries it until it becomes a dead letter. A slow event waits
 * there too; see {@code Stragglers}.
 *
 * <p><b>Workers.</b> {@code ViewWorkers} apply a batch in parallel, and {@code SubBatches} keeps
 * that exactly once. A query may then see some entities' events beyond the generation's offset.
 *
 * <p><b>Not guaranteed.</b> Read-your-writes, except with {@code ReadModel.queryAfter}. Rebuilding
 * from deleted events: Troupe's journals retain them until a view by tag has read them, but no
 * longer. A rebuilt generation with fewer events than the old one is {@code INCOMPLETE} and does
 * not take over, unless the view is {@linkplain dev.troupe.transactions.cqrs.ReadModel#reset
 * reset}.
 *
 * <p><b>API.</b> The application implements {@link dev.troupe.transactions.cqrs.Projection}. {@link
 * dev.troupe.transactions.cqrs.ReadModel} starts, queries and rebuilds a view.
 *
 * <p><b>Databases.</b> H2 and PostgreSQL are tested, the latter also with extensions and behind
 * PgBouncer in transaction mode. MariaDB and MySQL are rejected. Applications with different
 * default schemas can share a database and the names of views. A view drops only its own schemas,
 * and keeps one that other objects depend on.
 *
 * <p><b>Persisted.</b> In the database: the table {@code troupe_views}, with the progress of each
 * generation, and one schema per generation, such as {@code sales_1}, whose table {@code
 * troupe_owner} names that {@code troupe_views}.
 *
 * <p><b>Settings.</b> {@code troupe.cqrs} in {@code reference.conf}.
 *
 * <p><b>Trace.</b> {@code view-updated}, {@code view-building}, {@code view-built} and {@code
 * view-incomplete}, each after its commit.
 *
 * <p><b>Scenario.</b> {@code rebuild-under-load}; its naive twin saves the offset separately.
 *
 * <p><b>Sharing a database.</b>
 *
 * <ul>
 *   <li>Several applications: Give each its own default schema. Their views can then have the same
 *       names.
 *   <li>A copied or renamed default schema: The marks no longer match, so its views log a warning
 *       and stop updating. Call {@code reset()}. After a rename, you can instead correct the row in
 *       each {@code troupe_owner}.
 *   <li>Your own SQL views or foreign keys on a view's tables: After a rebuild, the old schema is
 *       kept but no longer updated. A warning names what refers to it. Drop it yourself.
 *   <li>PostgreSQL's extensions: Install them beforehand, in a schema on the connection's search
 *       path. Such schemas follow the generation's on the path, so {@code apply} and queries also
 *       find their tables, unless the view has one of the same name. If {@code create} fails or
 *       changes an object there, it is rolled back and run again without them.
 *   <li>PgBouncer: Transaction mode works. Add {@code prepareThreshold=0} to the JDBC URL, unless
 *       your PgBouncer supports prepared statements. Set the default schema with {@code ALTER ROLE
 *       ... SET search_path}. {@code create} must not roll back, or use {@code COMMIT} or {@code
 *       CONCURRENTLY}: it would then run with a search path for the whole session, which leaks to
 *       other clients.
 *   <li>H2: A crash between creating and marking a schema leaves it empty and unused.
 *   <li>MariaDB, MySQL: Not supported. The view changes nothing and logs the reason, and queries
 *       are rejected.
 * </ul>
 *
 * <p><b>Parameters</b> of a {@code ViewBuilder}'s statements can also be an {@code Instant}, a
 * {@code Duration}, an array, or a string for a {@code UUID} column, on PostgreSQL as on H2.
 *
 * <p><b>Versions.</b> If a deploy is rolled back before the new generation takes over, that
 * generation is discarded. After a later rollback, the old version must be rebuilt, and queries
 * fail with {@code NotBuiltException} until then. A rebuild that fails at an event does not take
 * over until that event succeeds or is dropped, even if the old generation has applied or skipped
 * it.
 *
 * <p>The old version is also rebuilt if a node that still runs it becomes the view's writer after
 * the new generation has taken over, for example because a new node has crashed during the deploy.
 * Queries on the old nodes then fail in the same way.
 *
 * <p><b>Retries.</b> A failing event is retried for at least 12 hours by default. No attempt is
 * used while the database is down, full or deadlocked, or while the node cannot deserialize the
 * event. With event adapters, or a journal that is not Troupe's, an unreadable event stops the
 * whole view. A view spends at most a tenth of its time on retries that fail, so they can come less
 * often than the policy says.
 *
 * <p><b>Slow events.</b> Other entities overtake an event after {@code straggler-after} (1 s), and
 * it is cancelled after {@code apply-timeout} (10 s). Do slow work before the first SQL statement,
 * because a slow call that has used its connection must be rolled back to free its locks. That
 * happens after two seconds, or at {@code apply-timeout} if a statement is still running. The event
 * then runs again in a transaction of its own, for at most {@code database-timeout} (20 s). If that
 * conflicts with other events, it runs once more while they wait. These rollbacks use no attempt.
 *
 * <p><b>When workers help.</b> Different entities must write different rows, because one node has
 * to repeat the transactions that conflict. An event that is slow on a worker is rolled back, and
 * applied by the node that reads the journal. A node whose worker times out gets no events for a
 * minute.
 *
 * <p><b>Stalls.</b> After 30 s without progress, the writing node logs {@code view-stalled}, sets
 * the metric {@code troupe.view.stalled}, and gives the reason in its status. The view retries by
 * itself if the database does not reply within 20 s, or a lock is not free within 5 s. Those
 * timeouts do not cover opening a connection, so set one in your pool. Give a shared pool {@code
 * max-concurrent-queries} connections per view, and a few more for the writers.
 *
 * <p><b>One database.</b> A node that uses another database than the view's writer fails its
 * queries, or returns stale rows if it once wrote the view. Share one database, or use {@code
 * ViewBuilder.startOnThisNode}. {@code ReadModel.queryAfter} scans the events that the view has not
 * read yet, so use it only where you need it.
 *
 * <p><b>Which journal is read.</b> A view reads the read journal of the default journal, unless you
 * set {@code troupe.cqrs.read-journal}. Without that setting, the low-level {@code ReadModel.start}
 * reads the embedded journal instead if that has any of its events, and logs a warning. After a
 * change of journal, reset the view.
 *
 * <p>On the cluster journal, a low-level view records its node in the table {@code
 * troupe_views_readers}, so that the journal keeps the events of each copy. Empty that table in a
 * database that you have cloned for a new copy. After you retire a copy, or move the view to the
 * extension, remove its consumer with {@code troupe journal evict-consumer}.
 */
package dev.troupe.transactions.cqrs;
