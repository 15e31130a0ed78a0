package io.ottla.broker.coordinator.group.part;

import io.ottla.wire.api.ErrorCode;

/** The error for a refused request, with a message for the client's log. */
public record Refusal(ErrorCode error, String message) {
    public static Refusal noGroup(String groupId) {
        return new Refusal(ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId + " not found.");
    }

    /** The group exists, but the request is for groups of the {@code wanted} type. */
    public static Refusal otherType(String groupId, GroupType wanted) {
        return new Refusal(
                ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId + " is not a " + wanted.protocolName() + " group.");
    }
}
