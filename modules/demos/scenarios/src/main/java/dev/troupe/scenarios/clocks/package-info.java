/**
 * The workloads {@code talking} and {@code signing}: nodes timestamp their events while their
 * clocks are skewed.
 */
package dev.troupe.scenarios.clocks;
