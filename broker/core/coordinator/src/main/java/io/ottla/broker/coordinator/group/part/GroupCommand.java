package io.ottla.broker.coordinator.group.part;

import io.ottla.broker.security.audit.GroupLines;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.budget.Sender;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.TxnOffsetCommitRequest;
import java.util.List;
import java.util.Optional;

/** The commands of a group coordinator. */
public sealed interface GroupCommand {

    /**
     * A client's request.
     *
     * @param message the request, or its part for one group
     */
    record Request<Q extends ApiMessage>(Caller caller, Q message) implements GroupCommand {}

    /**
     * TxnOffsetCommit, whose offsets belong to a transaction.
     *
     * @param request names each topic by its name and its id. The client sent only one of them
     */
    record TransactionalCommit(Caller caller, TxnOffsetCommitRequest request) implements GroupCommand {}

    /**
     * The latest cluster image, with the broker's configuration. Sent when the coordinator has loaded its log, and
     * after each change of the image.
     *
     * @param delta the difference from the image before; empty for the first one
     */
    record ClusterChanged(ClusterImage image, Optional<ImageDelta> delta, BrokerConfigs configs)
            implements GroupCommand {}

    /**
     * An OffsetCommit or OffsetDelete whose changes go to the audit log.
     *
     * @param skipsProgress leaves out the offsets that move forward
     */
    record Audited(Request<?> request, GroupLines lines, boolean skipsProgress) implements GroupCommand {}

    /** Lists the first {@code count} groups from an id on. The answer has no filter applied. */
    record ListFrom(String firstId, int count, boolean marksAbandoned) implements GroupCommand {
        public ListFrom(String firstId, int count) {
            this(firstId, count, false);
        }
    }

    /** Deletes all offsets of a group, even while it has members. Only the control for tests asks for that. */
    record DropOffsets(String groupId) implements GroupCommand {}

    /** Finds the offsets of all groups in a topic, which may be deleted. The answer is an OffsetFetch response. */
    record OffsetsOfTopic(String topic, Uuid topicId) implements GroupCommand {}

    /** Gives groups their former offsets in a topic that comes back from the bin. */
    record ReturnOffsets(String topic, Uuid topicId, List<FormerOffset> offsets) implements GroupCommand {}

    /** A command that only one {@link GroupPart} knows, such as the result of one of its effects. */
    non-sealed interface OfPart extends GroupCommand {
        GroupType type();

        /** The client that is charged for the state that this command adds. */
        default Optional<Sender.Source> sentBy() {
            return Optional.empty();
        }
    }

    /**
     * The client that sent a request.
     *
     * @param visibleTopics true for a topic that the client may describe. Each call checks the current ACLs
     */
    record Caller(String clientId, String clientHost, short apiVersion, TopicRights visibleTopics, Sender sender)
            implements Sender.Source {
        /** The topics of a client that may see all. */
        public static final TopicRights ALL_TOPICS = topic -> true;

        /** A client without a login. */
        public Caller(String clientId, String clientHost, short apiVersion, TopicRights visibleTopics) {
            this(clientId, clientHost, apiVersion, visibleTopics, Sender.withoutLogin(clientHost, clientId));
        }
    }
}
