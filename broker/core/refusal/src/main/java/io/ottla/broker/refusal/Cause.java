package io.ottla.broker.refusal;

import java.util.Locale;

/**
 * The reasons for which a broker refuses a client, each with its remedy. The names travel between releases, and label a
 * metric, so they never change.
 */
public enum Cause {
    TLS_UNEXPECTED(
            "it uses TLS, but the listener does not",
            "Set the client's security.protocol to " + Cause.PROTOCOL
                    + ", or give the client the port of a listener with TLS."),
    TLS_MISSING(
            "it does not use TLS, which the listener needs",
            "Set the client's security.protocol to " + Cause.PROTOCOL + "."),
    BROKER_CERTIFICATE(
            "it does not accept the broker's certificate",
            "Add the broker's certificate authority to the client's truststore, and connect by a host name that the"
                    + " certificate has."),
    CLIENT_CERTIFICATE(
            "it has no certificate that the listener accepts",
            "Give the client a keystore with a valid certificate from an authority in the listener's truststore."),
    TLS_FAILED("its TLS connection has failed", "Compare the TLS versions and ciphers of the client and the listener."),
    OTHER_PROTOCOL(
            "it does not speak Kafka's protocol",
            "Give the client the right port. The console, the metrics and the schema registry have their own ports."),
    REQUEST_UNREADABLE(
            "its request cannot be read",
            "Update the client's library, and check any proxy between client and broker."),
    REQUEST_TOO_LARGE(
            "its request is too large", "Let the client send smaller requests, or raise the limit that it exceeds."),
    CLIENT_TOO_OLD(
            "it uses a version of the protocol that Kafka 4 has removed",
            "Update the client's library to one for Kafka 2.1 or later. If the library has a setting for the version of"
                    + " Kafka or of the API, raise that setting."),
    API_NOT_OFFERED(
            "it sends a request that the listener does not offer",
            "Give the client the port of a broker's listener, not a controller's. If the client has a setting for the"
                    + " version of Kafka, lower that setting."),
    TOO_MANY_CONNECTIONS(
            "its address has too many connections, or opens them too fast",
            "Let the application close or share its clients. Or raise the limit that it exceeds."),
    CONNECTIONS_TOO_LARGE(
            "its connections keep the most memory, and other connections need it",
            "Let the application close or share its clients, or give its tokens fewer groups. Or restart the broker"
                    + " with a higher OTTLA_HEAP."),
    CLIENT_STALLED(
            "it holds memory or files that other clients need, and makes no progress",
            "Let the client poll more often, and check its network."),
    HEAP_SHORT(
            "other requests take the memory that its request needs",
            "Let clients send fewer large requests at once, or restart the broker with a higher OTTLA_HEAP."),

    LOGIN_MISSING(
            "it does not log in, which the listener needs",
            "Set the client's security.protocol to " + Cause.PROTOCOL
                    + ", and give the client a sasl.mechanism and its credentials."),
    LOGIN_UNEXPECTED(
            "it tries to log in, but the listener has no logins",
            "Set the client's security.protocol to " + Cause.PROTOCOL
                    + ", or give the client the port of a listener with logins."),
    LOGIN_MECHANISM(
            "the listener lacks its SASL mechanism", "Set the client's sasl.mechanism to one that the listener has."),
    LOGIN_FAILED(
            "its login has failed",
            "Follow what the broker says. Usually, the client's user name, password or token is wrong."),
    LOGIN_EXPIRED(
            "its login has expired, and it has not logged in again",
            "Use a library that can log in again (KIP-368), or remove connections.max.reauth.ms."),
    ACL_MISSING("no ACL allows its request", "Only if the user should have this right, grant it."),
    ACL_DENIES(
            "an ACL denies its request",
            "Only if the user should have this right, remove the ACL that denies it. 'ottla kafka-acls --list' shows"
                    + " the ACLs."),

    TOPIC_MISSING(
            "the topic or its partition does not exist",
            "Correct the name in the client, or create the topic.",
            Report.IF_REPEATED),
    TOPIC_NOT_CREATED(
            "the topic does not exist, and its user may not create the topic",
            "Correct the name in the client, or create the topic."),
    TOPIC_INVALID(
            "the topic's name or settings are invalid", "Correct the topic's name or settings in the application."),
    TOO_FEW_BROKERS(
            "the topic's replication factor does not fit the cluster",
            "Lower the replication factor in the application, or start more brokers."),
    INTERNAL_TOPIC(
            "the internal topic of its coordinator needs more brokers than are running",
            "Start more brokers. Or restart the brokers with a lower offsets.topic.replication.factor,"
                    + " transaction.state.log.replication.factor or share.coordinator.state.topic.replication.factor.",
            Report.IF_REPEATED),
    RECORD_TOO_LARGE(
            "its batch of records is too large",
            "Raise the topic's max.message.bytes, which is 1048588 by default. Or let the producer compress, or send"
                    + " smaller records."),
    BATCH_SPLIT(
            "its batches are too large, so it keeps splitting them",
            "Lower the producer's batch.size, or raise the topic's max.message.bytes, which is 1048588 by default.",
            Report.IF_REPEATED),
    RECORD_INVALID(
            "its records are invalid",
            "Correct the producer. For example, each record needs a key if the topic is compacted."),
    TIMESTAMP_INVALID(
            "a record's timestamp is too far from the broker's time",
            "Give timestamps in milliseconds, and check the producer's clock. Or raise the topic's"
                    + " message.timestamp.after.max.ms or message.timestamp.before.max.ms."),
    OFFSET_OUT_OF_RANGE(
            "it reads at an offset that the partition does not have",
            "Check whether the consumer has skipped or repeated records: it goes on by its auto.offset.reset, and stops"
                    + " if that is none. If records were deleted before the consumer read them, raise the topic's"
                    + " retention."),

    SESSION_TIMEOUT(
            "its session.timeout.ms is outside the broker's limits",
            "Give the consumer a session.timeout.ms between the broker's group.min.session.timeout.ms and"
                    + " group.max.session.timeout.ms, which are 6000 and 1800000 by default."),
    GROUP_PROTOCOL(
            "its assignors or its protocol do not fit the group",
            "Give a different application its own group.id. Members of one group need the same group.protocol and a"
                    + " common partition.assignment.strategy. Two libraries may name the same strategy differently, and"
                    + " then cannot share a group."),
    GROUP_FULL(
            "the group has as many members as it may have",
            "Stop some members, or raise the broker's limit, such as group.max.size or group.consumer.max.size."),
    INSTANCE_ID_TAKEN("another consumer has its group.instance.id", "Give each consumer its own group.instance.id."),
    POLL_TOO_SLOW(
            "it has left its group, since it took longer than max.poll.interval.ms between two polls",
            "Lower the consumer's max.poll.records, or raise its max.poll.interval.ms."),
    MEMBER_REJOINS(
            "it keeps leaving its group and joining again",
            "Consumers do this when they take longer than max.poll.interval.ms between two polls. If so, let the"
                    + " consumer take fewer records at once, or raise its max.poll.interval.ms.",
            Report.IF_REPEATED),
    MEMBER_EXPIRED(
            "the group has removed it, since its heartbeats or its joins were late",
            "Check the consumer for pauses and a bad network, or raise its session.timeout.ms.",
            Report.IF_REPEATED),
    TRANSACTION_TIMEOUT(
            "its transaction.timeout.ms is outside the broker's limit",
            "Lower the producer's transaction.timeout.ms, or raise the broker's transaction.max.timeout.ms, which is"
                    + " 900000 by default."),
    PRODUCER_FENCED(
            "a newer producer has its transactional.id, or its transaction has timed out",
            "Give each producer that runs at the same time its own transactional.id, and end each transaction within"
                    + " transaction.timeout.ms."),

    FEATURE_OFF(
            "it needs a feature that is turned off",
            "Turn the feature on. The broker's log has the step, after the words 'turned off'."),
    REGISTRY_REFUSED("the schema registry does not accept its request", Cause.HTTP_REMEDY),
    REST_REFUSED("the REST proxy does not accept its request", Cause.HTTP_REMEDY),
    CONSOLE_REFUSED("the console does not accept its request", Cause.HTTP_REMEDY),
    METRICS_REFUSED("the port of the metrics does not accept its request", Cause.HTTP_REMEDY),
    POLICY("a policy or a limit of the cluster forbids its request", "Remove the cause that the broker names."),
    /** As in Kafka, some bad input gets this error too. So it does not count as {@link #BROKER_FAILED}. */
    SERVER_ERROR(
            "the broker cannot carry out its request",
            "Look for the reason in the logs of the broker and the controller, at the time of the error."),
    /** Also stands for a cause that only a later release knows. */
    OTHER("its request has an error", "Look for this error in the client's log, and correct the application."),

    /** The broker closes a connection as a step of the protocol, or for a fault that has a finding of its own. */
    CLOSED("the broker has closed its connection", "", Report.ONLY_IN_LOG),
    BROKER_FAILED(
            "the broker has failed in its request",
            "The broker's log has the stack trace. If the heap is short, raise OTTLA_HEAP. Otherwise report the"
                    + " failure, with the archive of 'ottla report'.");

    /** Tells when an operator needs to hear of a cause. */
    enum Report {
        AT_ONCE,
        /** Healthy clients meet the cause for a moment. For example, a topic is missing while it is being created. */
        IF_REPEATED,
        ONLY_IN_LOG
    }

    /** Stands for the listener's security protocol in a remedy. */
    private static final String PROTOCOL = "<protocol>";

    private static final String HTTP_REMEDY =
            "Follow what the broker says. Also check the client's URL, its login and its truststore.";

    private final String reason;
    private final String remedy;
    private final Report report;

    Cause(String reason, String remedy) {
        this(reason, remedy, Report.AT_ONCE);
    }

    Cause(String reason, String remedy, Report report) {
        this.reason = reason;
        this.remedy = remedy;
        this.report = report;
    }

    /** A half sentence about the client, such as "its login has failed". */
    public String reason() {
        return reason;
    }

    public String remedyFor(Client client) {
        return remedy.replace(PROTOCOL, client.protocol());
    }

    Report report() {
        return report;
    }

    /** The name in metrics and JSON, such as {@code client-too-old}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns {@link #OTHER} for an unknown id. */
    public static Cause withId(String id) {
        for (Cause cause : values()) {
            if (cause.id().equals(id)) {
                return cause;
            }
        }
        return OTHER;
    }
}
