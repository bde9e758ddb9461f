/**
 * Describes an application for scenario scripts and for {@code ClusterCheck}. Begin with {@link
 * dev.troupe.workload.Workload}.
 */
@NullMarked
package dev.troupe.workload;

import org.jspecify.annotations.NullMarked;
