package dev.troupe.reports.live;

/**
 * A pattern as the page presents it.
 *
 * @param failure what happens without it
 * @param remedy how it prevents that
 * @param question the API path of its current state, such as {@code /locks/{nightly}}; empty if
 *     there is none. The user can replace a name in braces, {@code {group}} is the current Raft
 *     group, and a trailing {@code /*} stands for everything that the path before it lists
 * @param play the command that runs its scenario
 */
public record Pattern(
    String chapter, String name, String failure, String remedy, String question, String play) {}
