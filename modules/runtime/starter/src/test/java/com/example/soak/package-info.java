/**
 * The soak test of {@code scripts/soak-cluster}. Three JVMs on {@code troupe.conf} take payments
 * through a slow provider, while nodes are killed and releases are deployed and rolled back. Each
 * third of the time has a burst of ten times the capacity. It ends with an audit of the provider's
 * ledger, and of the nodes' heap, threads and disk.
 */
package com.example.soak;
