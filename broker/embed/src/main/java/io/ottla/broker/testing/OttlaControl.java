package io.ottla.broker.testing;

import io.ottla.wire.api.ApiKey;

/**
 * Controls the brokers of a test. Any thread may use it.
 *
 * <pre>{@code
 * Fault lost = kafka.on(PRODUCE).topic("payments").times(1).loseAnswer();
 * shop.pay(order);
 * lost.awaitHit();
 * kafka.group("billing").awaitCaughtUp();
 * assertThat(kafka.topic("payments").records()).hasSize(1);
 * }</pre>
 *
 * <p>A call returns when its effect is there. It waits for a minute at most, and then throws an {@link AssertionError}
 * that names the obstacle. An unknown topic or broker is an {@link IllegalArgumentException}.
 *
 * <p>Only Ottla implements the interfaces of this package. They may get more methods.
 */
public interface OttlaControl {
    /** Begins to describe a fault for the clients' requests of one API, at all brokers. */
    FaultPlan on(ApiKey api);

    TopicControl topic(String name);

    /** A group of any protocol. It need not exist yet. */
    GroupControl group(String id);

    BrokerControl broker(int id);

    /**
     * Aborts an open transaction and fences its producer, as {@code transaction.timeout.ms} would.
     *
     * @throws IllegalStateException when this id has no open transaction
     */
    void expireTransaction(String transactionalId);

    /**
     * Removes all faults. {@code @OttlaTest} and {@code @EmbeddedOttla} call this after each test.
     *
     * @throws AssertionError when one of them was never hit, so that the test has proved less than it seems to
     */
    void endFaults();

    /**
     * Prepares the next test. Removes all faults, brings all brokers back, aborts open transactions, and deletes all
     * records, committed offsets and groups without members. Topics, their end offsets and the members of groups stay,
     * so running clients go on. A schema registry loses its subjects and settings, and never reuses their ids.
     */
    void reset();
}
