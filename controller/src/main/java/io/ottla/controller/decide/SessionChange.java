package io.ottla.controller.decide;

import io.ottla.controller.decide.election.LogReport;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Set;

/** A change to the broker sessions that the controller keeps in memory, outside of the log. */
public sealed interface SessionChange {

    /** Has a method for each change. A switch over the types would make each start slower. */
    interface Receiver {
        void take(Registered registered, long nowMs);

        void take(Heard heard, long endOffset, long nowMs);

        void take(ShuttingDown shuttingDown, long endOffset);

        void take(HandedOver handedOver, long endOffset);

        void take(Doubted doubted, long nowMs);

        void take(Fenced fenced);

        void take(Removed removed);

        void take(Reported reported, long nowMs);

        void take(Missed missed, long nowMs);

        void take(LackingBrokers lacking, long nowMs);
    }

    void passTo(Receiver sessions, long endOffset, long nowMs);

    /**
     * A broker registered.
     *
     * @param sameIncarnation true if the broker registers again without a restart
     * @param registeredAt the offset of the registration in the log
     */
    record Registered(
            int brokerId, long brokerEpoch, boolean sameIncarnation, long registeredAt, boolean wantsShortSession)
            implements SessionChange {
        @Override
        public void passTo(Receiver sessions, long endOffset, long nowMs) {
            sessions.take(this, nowMs);
        }
    }

    /**
     * A heartbeat came.
     *
     * @param metadataOffset the last offset of the metadata log that the broker has read
     * @param fenced tells if the broker is fenced after this heartbeat
     * @param failedDirs the ids of the data folders that have failed since the broker's start
     */
    record Heard(int brokerId, long brokerEpoch, long metadataOffset, boolean fenced, List<Uuid> failedDirs)
            implements SessionChange {
        @Override
        public void passTo(Receiver sessions, long endOffset, long nowMs) {
            sessions.take(this, endOffset, nowMs);
        }
    }

    /**
     * The broker is shutting down. It may stop once it leads no partition, and all active brokers know of the new
     * leaders.
     */
    record ShuttingDown(int brokerId) implements SessionChange {
        @Override
        public void passTo(Receiver sessions, long endOffset, long nowMs) {
            sessions.take(this, endOffset);
        }
    }

    /** The broker has lost leads after their hand-overs. If it is shutting down, the others must first learn of that. */
    record HandedOver(int brokerId) implements SessionChange {
        @Override
        public void passTo(Receiver sessions, long endOffset, long nowMs) {
            sessions.take(this, endOffset);
        }
    }

    /** The broker's process may have ended. Its next heartbeat would show that it has not. */
    record Doubted(int brokerId, Doubt doubt) implements SessionChange {
        @Override
        public void passTo(Receiver sessions, long endOffset, long nowMs) {
            sessions.take(this, nowMs);
        }
    }

    /** The broker is fenced. */
    record Fenced(int brokerId) implements SessionChange {
        @Override
        public void passTo(Receiver sessions, long endOffset, long nowMs) {
            sessions.take(this);
        }
    }

    /** A broker has described its logs of partitions without a leader. */
    record Reported(long brokerEpoch, List<LogReport> reports) implements SessionChange {
        @Override
        public void passTo(Receiver sessions, long endOffset, long nowMs) {
            sessions.take(this, nowMs);
        }
    }

    /** A heartbeat has named the active brokers that its sender cannot reach, and those that answer it. */
    record Missed(int brokerId, Set<Integer> unreached, Set<Integer> answering) implements SessionChange {
        @Override
        public void passTo(Receiver sessions, long endOffset, long nowMs) {
            sessions.take(this, nowMs);
        }
    }

    /** These new topics are {@link YoungTopics}. */
    record LackingBrokers(List<Uuid> topicIds) implements SessionChange {
        @Override
        public void passTo(Receiver sessions, long endOffset, long nowMs) {
            sessions.take(this, nowMs);
        }
    }

    /** The broker was removed from the cluster. */
    record Removed(int brokerId) implements SessionChange {
        @Override
        public void passTo(Receiver sessions, long endOffset, long nowMs) {
            sessions.take(this);
        }
    }
}
