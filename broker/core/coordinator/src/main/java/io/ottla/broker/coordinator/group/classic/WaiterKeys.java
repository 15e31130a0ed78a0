package io.ottla.broker.coordinator.group.classic;

/**
 * Builds the keys of waiting JoinGroup and SyncGroup requests. A key contains the length of the group id, because ids
 * may contain spaces. Without the length, members of different groups could get the same key.
 */
final class WaiterKeys {
    private WaiterKeys() {}

    static String join(String groupId, String memberId) {
        return "join " + groupId.length() + ' ' + groupId + ' ' + memberId;
    }

    static String sync(String groupId, String memberId) {
        return "sync " + groupId.length() + ' ' + groupId + ' ' + memberId;
    }
}
