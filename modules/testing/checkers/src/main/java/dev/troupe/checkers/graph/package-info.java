/**
 * Strongly connected components and shortest cycles in directed graphs with typed edges. The
 * algorithms are deterministic and not recursive.
 *
 * <p>Contradictory orderings form a cycle. In a history of 100,000 transactions, "everything before
 * this instant precedes everything after it" would need billions of edges. Auxiliary nodes, called
 * <em>joints</em>, keep such a {@link dev.troupe.checkers.graph.Digraph} linear in size. They do
 * not count towards the length of a path.
 *
 * <p><b>Sources.</b> Tarjan, "Depth-first search and linear graph algorithms" (1972).
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.checkers.graph;

import org.apiguardian.api.API;
