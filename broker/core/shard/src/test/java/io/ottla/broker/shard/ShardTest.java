package io.ottla.broker.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests the messages, timers and failures of a shard. A burst is the group of messages that one turn handles. */
class ShardTest {
    private static final long NOW_MS = 1_000_000;

    private final Shard shard = new Shard(0, 1 << 14);
    private final List<String> events = new ArrayList<>();

    @Test
    void deliversInTheOrderOfSending() {
        shard.send(turn -> events.add("a"));
        shard.send(turn -> events.add("b"));
        assertThat(events).isEmpty();

        assertThat(shard.turn(NOW_MS)).isEqualTo(2);

        assertThat(events).containsExactly("a", "b");
        assertThat(shard.hasMessages()).isFalse();
    }

    @Test
    void endOfBurstWorkRunsOnceAfterAllMessagesOfTheBurst() {
        shard.send(turn -> {
            events.add("first message");
            turn.atEndOfBurst(end -> events.add("end of burst"));
        });
        shard.send(turn -> events.add("second message"));

        shard.turn(NOW_MS);
        shard.turn(NOW_MS);

        assertThat(events).containsExactly("first message", "second message", "end of burst");
    }

    @Test
    void aWriteDoesNotWaitForAStreamOfCostlyMessages() {
        AtomicLong steadyMs = new AtomicLong(NOW_MS);
        shard.timeBy(steadyMs::get);
        shard.send(turn -> turn.atEndOfBurst(end -> events.add("write")));
        for (int count = 0; count < 3; count++) {
            shard.send(turn -> {
                steadyMs.addAndGet(Shard.BURST_MS_MAX);
                events.add("costly");
            });
        }

        shard.turn(NOW_MS);

        assertThat(events).containsExactly("costly", "write");
        assertThat(shard.queuedMessages()).isEqualTo(2);
    }

    @Test
    void endOfBurstWorkCanAddMoreEndOfBurstWork() {
        shard.send(turn -> turn.atEndOfBurst(end -> {
            events.add("write");
            end.atEndOfBurst(later -> events.add("reply"));
        }));

        shard.turn(NOW_MS);

        assertThat(events).containsExactly("write", "reply");
    }

    @Test
    void aMessageSentDuringABurstComesAfterThoseThatWait() {
        shard.send(turn -> {
            events.add("a");
            shard.send(later -> events.add("c"));
        });
        shard.send(turn -> events.add("b"));

        shard.turn(NOW_MS);
        shard.turn(NOW_MS);

        assertThat(events).containsExactly("a", "b", "c");
    }

    @Test
    void aBurstIsBoundedSoThatTimersAreNotStarved() {
        for (int message = 0; message < Shard.BURST_MESSAGES_MAX + 1; message++) {
            shard.send(turn -> {});
        }

        assertThat(shard.turn(NOW_MS)).isEqualTo(Shard.BURST_MESSAGES_MAX);
        assertThat(shard.queuedMessages()).isEqualTo(1);
    }

    @Test
    void timersFireInTheFirstTurnAfterTheirDeadline() {
        shard.send(turn -> turn.timers().at(turn.nowMs() + 500, nowMs -> events.add("fired at " + nowMs)));
        shard.turn(NOW_MS);

        assertThat(shard.nextTimerMs()).isBetween(NOW_MS, NOW_MS + 500);
        shard.turn(NOW_MS + 499);
        assertThat(events).isEmpty();
        shard.turn(NOW_MS + 510);
        assertThat(events).containsExactly("fired at " + (NOW_MS + 510));
    }

    @Test
    void settingTheClockForwardFiresNoTimerEarly() {
        long aheadMs = NOW_MS + 3_600_000;
        shard.send(turn -> turn.timers().at(turn.nowMs() + 500, nowMs -> events.add("fired at " + nowMs)));
        shard.turn(NOW_MS, 10);

        shard.turn(aheadMs, 509);
        assertThat(events).isEmpty();
        shard.turn(aheadMs + 1, 510);
        assertThat(events).containsExactly("fired at " + (aheadMs + 1));
    }

    @Test
    void aFailedMessageIsReportedAndDoesNotAffectOthers() {
        RuntimeException cause = new IllegalStateException("broken");
        shard.send(new ShardMessage() {
            @Override
            public void deliver(ShardTurn turn) {
                throw cause;
            }

            @Override
            public void failed(Throwable failure) {
                assertThat(failure).isSameAs(cause);
                events.add("told");
                throw new IllegalStateException("failed again");
            }
        });
        shard.send(turn -> events.add("next"));

        shard.turn(NOW_MS);

        assertThat(events).containsExactly("told", "next");
    }

    @Test
    void anExceptionAtTheEndOfABurstIsThrownToTheCaller() {
        shard.send(turn -> turn.atEndOfBurst(end -> {
            throw new IllegalStateException("broken invariant");
        }));

        assertThatThrownBy(() -> shard.turn(NOW_MS)).hasMessage("broken invariant");
    }

    @Test
    void aFullInboxRefusesInsteadOfGrowing() {
        Shard small = new Shard(7, 16);
        for (int message = 0; message < 16; message++) {
            small.send(turn -> {});
        }

        assertThatThrownBy(() -> small.send(turn -> {}))
                .isInstanceOf(ShardOverloadedException.class)
                .hasMessageContaining("shard 7");
    }

    @Test
    void anAnswerSentToAFullInboxIsDeliveredInOrder() {
        Shard small = new Shard(7, 2_000);
        small.send(turn -> events.add("first"));
        FullInbox.fill(small);
        small.sendEvenIfFull(turn -> events.add("answer"));

        assertThat(small.turn(NOW_MS)).isEqualTo(Shard.BURST_MESSAGES_MAX);
        small.send(turn -> events.add("last"));
        small.turn(NOW_MS);

        assertThat(events).containsExactly("first", "answer", "last");
        assertThat(small.hasMessages()).isFalse();
    }

    @Test
    void eachWaitingMessageLearnsThatTheShardHasStopped() {
        int messages = 10_000;
        for (int message = 0; message < messages; message++) {
            shard.send(new ShardMessage() {
                @Override
                public void deliver(ShardTurn turn) {}

                @Override
                public void failed(Throwable cause) {
                    events.add(cause.getMessage());
                }
            });
        }

        shard.failQueued(new IllegalStateException("stopped"));

        assertThat(events).hasSize(messages).containsOnly("stopped");
    }

    /** Leaders measure the lag of their followers by this clock. */
    @Test
    void theSteadyClockLeavesOutPauses() {
        Shard paused = new Shard(0, 16);
        List<Long> timesMs = new ArrayList<>();
        paused.send(turn -> timesMs.add(turn.steadyMs()));

        paused.wasPaused(40_000);
        paused.turn(41_000);

        assertThat(timesMs).containsExactly(1_000L);
    }
}
