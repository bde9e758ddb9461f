package dev.troupe.demos.blackfriday;

/** The data of a checkout. A cart has at most one order, so its name identifies the order too. */
public record Order(String cart, long cents, String address) {}
