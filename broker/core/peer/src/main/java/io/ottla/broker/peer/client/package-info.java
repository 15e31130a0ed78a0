/**
 * The admin client of the commands, the console and the broker itself, for threads that may wait for an answer. It
 * speaks only Kafka's protocol, so it also works on Apache Kafka.
 *
 * <pre>
 *   Topics, Configs, Nodes, Reassignments  ─┐                  ┌─ a user's client ──► KeptConnections
 *   Groups, GroupMembers, GroupOffsets      ├──► BrokerCalls ──┤
 *   Acls, Quotas, ScramCredentials          │                  │
 *   PartitionReads, Transactions           ─┘                  └─ NodeClient ───────► PeerCalls, as this node
 * </pre>
 *
 * <p>The classes on the left build requests and read answers. A broker's error comes back in a {@link Reply}, and an
 * {@code IOException} means that there was no answer. A command repeats its steps by {@link Patience}.
 *
 * <p>A user's client is the console's {@link ClusterClient}, or a
 * command's {@code CommandClient}. They differ in how they connect, and in the broker that they take for any.
 */
package io.ottla.broker.peer.client;
