package io.ottla.broker.coordinator.group.part;

import io.ottla.wire.api.ErrorCode;
import java.util.function.Predicate;

/**
 * The current facts of a group of any type, for listing and deleting groups and their offsets. Immutable.
 *
 * @param protocolType {@code consumer}, or the type of a classic group's members; {@code ""} before the first member
 * @param state the state's name in ListGroups, such as {@code PreparingRebalance}
 * @param empty whether the group has no members
 * @param refusalToDelete the error for clients that try to delete the group; {@link ErrorCode#NONE} if they can
 * @param refusalToDeleteOffsets the error for clients that try to delete offsets of the group; {@link ErrorCode#NONE}
 *     if {@code subscribed} decides for each topic
 * @param subscribed tells if the group's members read a topic, whose offsets then cannot be deleted
 */
public record GroupFacts(
        GroupType type,
        String protocolType,
        String state,
        boolean empty,
        ErrorCode refusalToDelete,
        ErrorCode refusalToDeleteOffsets,
        Predicate<String> subscribed,
        OffsetExpiry expiry) {}
