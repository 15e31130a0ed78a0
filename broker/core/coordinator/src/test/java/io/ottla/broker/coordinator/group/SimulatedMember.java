package io.ottla.broker.coordinator.group;

import io.ottla.wire.io.ApiMessage;

/** A simulated client that wants to be a member of a group. Tests may call its methods in any order. */
interface SimulatedMember {
    /** Goes on like a healthy client, usually with a request such as a heartbeat. */
    void step();

    /** Sends the last request again, as a client does after a timeout. */
    void repeat();

    /** Stops without notice. A new client takes its place. */
    void crash();

    /** Leaves the group. A new client takes its place. */
    void leave();

    /** Drops the answer to the next request. */
    void loseNextAnswer();

    /** A request and its version. */
    record Sent(int version, ApiMessage request) {}
}
