/**
 * Measures the throughput and latency of orders in a shop on three JVMs: {@link
 * dev.troupe.benchmarks.shop.ShopMain}.
 *
 * <p><b>Measured.</b> The time from {@code POST /orders} until {@code GET
 * /orders/CLIENT/SEQUENCE?await=end} returns, and the number of fsyncs.
 *
 * <p><b>Run.</b> {@code scripts/benchmark shop}. The results are in
 * modules/quality/benchmarks/results.
 */
package dev.troupe.benchmarks.shop;
