package io.ottla.broker.console;

import java.util.Set;

/** Tells which error codes are steps of Kafka's protocol. Healthy clients get them from a healthy cluster, and go on. */
final class UsualSteps {
    private static final Set<String> OF_ANY_REQUEST = Set.of(
            // A new member gets its id.
            "MEMBER_ID_REQUIRED",
            // A coordinator begins its work, as for the first group of a cluster.
            "COORDINATOR_LOAD_IN_PROGRESS",
            // The markers of the last transaction are still being written.
            "CONCURRENT_TRANSACTIONS",
            "UNSTABLE_OFFSET_COMMIT",
            // A commit has crossed the heartbeat that brings a new epoch.
            "STALE_MEMBER_EPOCH",
            // The preferred replica leads already.
            "ELECTION_NOT_NEEDED");

    private static final Set<String> OF_ONE_REQUEST = Set.of(
            // A member learns that it has to join again. A commit with this code has failed, so that stays an error.
            "Heartbeat REBALANCE_IN_PROGRESS",
            "JoinGroup REBALANCE_IN_PROGRESS",
            "SyncGroup REBALANCE_IN_PROGRESS",
            // An admin client learns that the group may be a classic one, and asks again with DescribeGroups.
            "ConsumerGroupDescribe GROUP_ID_NOT_FOUND",
            // A newer client learns which versions it may use.
            "ApiVersions UNSUPPORTED_VERSION");

    private UsualSteps() {}

    static boolean include(Traffic.Errors answers) {
        return OF_ANY_REQUEST.contains(answers.error())
                || OF_ONE_REQUEST.contains(answers.api() + " " + answers.error());
    }
}
