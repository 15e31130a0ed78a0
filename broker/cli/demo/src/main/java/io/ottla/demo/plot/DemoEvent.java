package io.ottla.demo.plot;

/**
 * A client's report to the {@link Story}. The clients send and read events in Kafka topics, one event for each ball of
 * a cricket match.
 */
public sealed interface DemoEvent {

    /** The broker acknowledged an event of this match. */
    record Sent(String matchId) implements DemoEvent {}

    /** The broker acknowledged the invalid event, which the demo sends on purpose. */
    record PoisonSent() implements DemoEvent {}

    /** The member has this number of partitions after a rebalance. */
    record Assigned(Member member, int partitions) implements DemoEvent {}

    /** The member read an event. */
    record Read(Member member, String key, String value) implements DemoEvent {}

    /** An event failed {@code attempts} times, and was sent to the retry topic. */
    record Retried(int attempts) implements DemoEvent {}

    /** An event failed {@code attempts} times, and was sent to the dead-letter topic. */
    record DeadLettered(int attempts) implements DemoEvent {}

    /** A client failed and cannot continue. */
    record Failed(String who, String why) implements DemoEvent {}
}
