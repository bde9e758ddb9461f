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
 */
package dev.troupe.transactions.cqrs;
