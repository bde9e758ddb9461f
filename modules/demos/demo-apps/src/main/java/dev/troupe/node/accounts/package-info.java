/**
 * <b>Accounts</b>: an application of <b>Two-Phase Commit</b>, used by the scenario {@code
 * bank-transfer}. Each account lives on one node, and a transfer debits one account and credits
 * another. Balances are read in a transaction too, so their sum is constant.
 *
 * <p><b>Persisted.</b> The balances, by their owner nodes. On every node, the owner and opening
 * balance of each account, which cannot change.
 *
 * <p><b>Settings.</b> {@code troupe.accounts} in {@code reference.conf}.
 */
package dev.troupe.node.accounts;
