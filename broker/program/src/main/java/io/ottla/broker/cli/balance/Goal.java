package io.ottla.broker.cli.balance;

import java.util.List;

/** The state that a command brings about. */
public sealed interface Goal {
    /** Leaders, replicas and bytes are evenly spread. */
    record Even() implements Goal {}

    /** A broker has no replicas. */
    record Drain(int brokerId) implements Goal {}

    /** @param topics the topics that get at least so many replicas; empty for all */
    record Raise(List<String> topics, int replicas) implements Goal {}
}
