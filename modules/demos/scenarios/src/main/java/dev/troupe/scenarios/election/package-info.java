/**
 * The workload {@code mailing} ({@link dev.troupe.scenarios.election.Mailing}): the nodes elect a
 * leader that sends the nightly mailing, and every letter is recorded.
 */
package dev.troupe.scenarios.election;
