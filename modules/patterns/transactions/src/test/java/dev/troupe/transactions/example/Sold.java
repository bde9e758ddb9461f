package dev.troupe.transactions.example;

import dev.troupe.core.Wire;

/** What actors persist, with the tag {@code sales}. */
public record Sold(String customer, long cents) implements Wire {}
