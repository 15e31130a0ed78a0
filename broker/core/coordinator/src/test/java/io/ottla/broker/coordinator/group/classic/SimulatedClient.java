package io.ottla.broker.coordinator.group.classic;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.HeartbeatResponse;
import io.ottla.wire.message.JoinGroupResponse;
import io.ottla.wire.message.SyncGroupResponse;
import java.util.List;
import java.util.Map;

/**
 * In the simulation, a group member that uses the classic protocol over an unreliable network. It sends one request
 * at a time, and ignores late answers. When a JoinGroup or Heartbeat times out, it sends the request again. When a
 * SyncGroup times out, it joins again. Owned by the {@link ClassicGroupSimulation}.
 */
final class SimulatedClient {
    private static final long HEARTBEAT_MS = 2_000;
    private static final long RETRY_MS = 500;

    /** The simulation, as its clients see it. */
    interface Environment {
        void send(SimulatedClient client, Ask ask, long attempt);

        void later(long delayMs, Runnable action);

        AssignmentHistory history();
    }

    enum Ask {
        JOIN,
        SYNC,
        HEARTBEAT
    }

    final TestMember member;
    private final Environment environment;
    /** The number of the current attempt. Answers and timers of earlier attempts are ignored. */
    private long attempt;

    private boolean stopped;
    private boolean isStable;

    SimulatedClient(TestMember member, Environment environment) {
        this.member = member;
        this.environment = environment;
    }

    void start() {
        ask(Ask.JOIN);
    }

    /** Stops for ever without notice. */
    void stop() {
        stopped = true;
        attempt++;
    }

    boolean isStopped() {
        return stopped;
    }

    boolean isStable() {
        return isStable && !stopped;
    }

    /** Changes its subscription, and joins again. */
    void changeTopics(String topic) {
        if (!stopped) {
            member.topics = List.of(topic);
            ask(Ask.JOIN);
        }
    }

    /** Sends nothing for a while. */
    void pause(long ms) {
        if (!stopped) {
            long paused = ++attempt;
            environment.later(ms, () -> resume(paused));
        }
    }

    private void resume(long paused) {
        if (paused == attempt) {
            ask(isStable ? Ask.HEARTBEAT : Ask.JOIN);
        }
    }

    private void ask(Ask ask) {
        if (stopped) {
            return;
        }
        if (ask != Ask.HEARTBEAT) {
            isStable = false;
        }
        long asked = ++attempt;
        environment.send(this, ask, asked);
        long patienceMs = ask == Ask.JOIN ? member.rebalanceMs + 5_000L : 4_000;
        environment.later(patienceMs, () -> {
            if (asked == attempt) {
                ask(ask == Ask.SYNC ? Ask.JOIN : ask);
            }
        });
    }

    void answered(long asked, ApiMessage response) {
        if (asked != attempt || stopped) {
            return;
        }
        attempt++;
        switch (response) {
            case JoinGroupResponse joined -> joined(joined);
            case SyncGroupResponse synced -> synced(synced);
            case HeartbeatResponse beat -> heartbeatAnswered(ErrorCode.forCode(beat.errorCode()));
            default -> throw new IllegalStateException(response.toString());
        }
    }

    private void joined(JoinGroupResponse response) {
        member.learn(response);
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error == ErrorCode.NONE) {
            ask(Ask.SYNC);
        } else if (error == ErrorCode.MEMBER_ID_REQUIRED) {
            ask(Ask.JOIN);
        } else {
            startOver(error);
        }
    }

    private void synced(SyncGroupResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error == ErrorCode.NONE) {
            environment.history().told(member, TestMember.text(response.assignment()));
            isStable = true;
            beatLater();
        } else {
            startOver(error);
        }
    }

    private void heartbeatAnswered(ErrorCode error) {
        if (error == ErrorCode.NONE) {
            beatLater();
        } else {
            startOver(error);
        }
    }

    private void beatLater() {
        long waiting = attempt;
        environment.later(HEARTBEAT_MS, () -> {
            if (waiting == attempt) {
                ask(Ask.HEARTBEAT);
            }
        });
    }

    private void startOver(ErrorCode error) {
        isStable = false;
        switch (error) {
            case FENCED_INSTANCE_ID, GROUP_MAX_SIZE_REACHED, INCONSISTENT_GROUP_PROTOCOL -> stop();
            case UNKNOWN_MEMBER_ID -> member.memberId = "";
            case REBALANCE_IN_PROGRESS, ILLEGAL_GENERATION -> {
                // Joins again with the same id.
            }
            default -> throw new AssertionError(member.name + " was told " + error);
        }
        long waiting = attempt;
        environment.later(RETRY_MS, () -> {
            if (waiting == attempt) {
                ask(Ask.JOIN);
            }
        });
    }

    /** The assignments that this member sends in SyncGroup; empty unless it is the leader. */
    Map<String, String> assignments() {
        return member.leads && !member.knownMembers.isEmpty()
                ? AssignmentHistory.assign(member.knownMembers)
                : Map.of();
    }
}
