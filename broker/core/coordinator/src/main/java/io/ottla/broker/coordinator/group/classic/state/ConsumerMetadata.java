package io.ottla.broker.coordinator.group.classic.state;

import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ConsumerProtocolAssignment;
import io.ottla.wire.message.ConsumerProtocolSubscription;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decodes the metadata and assignments of consumers. Each begins with its version (int16). Clients write these
 * bytes. If they are malformed, the result is empty.
 */
public final class ConsumerMetadata {
    /** A name of three bytes takes a hundred in the heap. So a subscription with more names counts as unreadable. */
    private static final int TOPICS_MAX = 100_000;

    private ConsumerMetadata() {}

    /** A consumer's subscription. An unknown newer version is read as the newest supported version. */
    public static Optional<ConsumerProtocolSubscription> subscription(ByteBuffer metadata) {
        try {
            return Optional.of(readSubscription(metadata, ConsumerProtocolSubscription.HIGHEST_VERSION));
        } catch (MalformedMessage e) {
            return Optional.empty();
        }
    }

    private static ConsumerProtocolSubscription readSubscription(ByteBuffer metadata, int newest) {
        WireReader in = new WireReader(metadata.duplicate());
        int version = version(in, newest);
        int topicCountAt = metadata.position() + Short.BYTES;
        if (metadata.limit() - topicCountAt >= Integer.BYTES && metadata.getInt(topicCountAt) > TOPICS_MAX) {
            throw new MalformedMessage("a subscription has more than " + TOPICS_MAX + " topics");
        }
        return ConsumerProtocolSubscription.read(in, version);
    }

    /** The assignment that a group's leader made for one member. */
    public static Optional<ConsumerProtocolAssignment> assignment(ByteBuffer assignment) {
        try {
            WireReader in = new WireReader(assignment.duplicate());
            int version = version(in, ConsumerProtocolAssignment.HIGHEST_VERSION);
            return Optional.of(ConsumerProtocolAssignment.read(in, version));
        } catch (MalformedMessage e) {
            return Optional.empty();
        }
    }

    /** The version of metadata; empty if it is missing or negative. */
    public static Optional<Short> version(ByteBuffer metadata) {
        if (metadata.remaining() < Short.BYTES || metadata.getShort(metadata.position()) < 0) {
            return Optional.empty();
        }
        return Optional.of(metadata.getShort(metadata.position()));
    }

    private static int version(WireReader in, int newest) {
        int version = in.readInt16();
        if (version < 0) {
            throw new MalformedMessage("unknown version of the consumer protocol: " + version);
        }
        return Math.min(version, newest);
    }

    /**
     * The topics that at least one member subscribes to. {@code Optional.empty()} if they are unknown, for example
     * because a subscription is unreadable. Reads only the fields of version 0. All later versions begin with them.
     */
    static Optional<Set<String>> subscribedTopics(Generation generation, Roster roster) {
        if (!generation.isConsumers()) {
            return Optional.empty();
        }
        if (roster.isEmpty()) {
            return Optional.of(Collections.emptySet());
        }
        if (generation.protocolName().isEmpty()) {
            return Optional.empty();
        }
        Set<String> topics = new TreeSet<>();
        try {
            for (ClassicMember member : roster.members()) {
                ByteBuffer metadata = member.metadata(generation.protocolName().get());
                topics.addAll(readSubscription(metadata, 0).topics());
                if (topics.size() > TOPICS_MAX) {
                    return Optional.empty();
                }
            }
        } catch (MalformedMessage e) {
            return Optional.empty();
        }
        return Optional.of(Collections.unmodifiableSet(topics));
    }
}
