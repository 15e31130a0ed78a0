package io.ottla.broker.data.share.flight;

import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.storage.Backoff;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Compares a share partition with a naive model, with time, compaction, failed writes and changes of the leader. */
class SharePartitionModelTest {
    private static final int COMMANDS = 1_000;

    @Test
    @Seeded(200)
    void randomCommandsHaveTheResultsOfTheModel(Seeds seeds) {
        seeds.forEach(seed -> new Run(new Random(seed)).run());
    }

    private static final class Run {
        private final Random random;
        private final OutlinedLog log = new OutlinedLog();
        private final NaiveStore store = new NaiveStore();
        private final List<Runnable> commands = new ArrayList<>();

        /** Failed writes that may still reach the coordinator, until a new leader fences them. */
        private final List<StateWrite> strayWrites = new ArrayList<>();

        private ComparedLeader leader;
        private long logStartOffset;

        Run(Random random) {
            this.random = random;
            this.leader = new ComparedLeader(store, anyLimits(), 0);
            add(10, 30, this::fetch);
            add(5, 30, this::acknowledge);
            add(10, 20, () -> leader.openWrite().ifPresent(write -> leader.endWrite(true)));
            add(3, 10, () -> leader.pass(50L * random.nextInt(10)));
            add(2, 10, () -> leader.writeSomeLetters(random));
            add(0, 10, () -> leader.endSession(anyMember()));
            add(0, 2, this::failWrite);
            add(0, 2, () -> strayWrites.forEach(store::apply));
            add(0, 2, this::changeLeader);
            add(0, 2, () -> log.remove(anyOffset()));
            add(0, 1, this::moveLogStart);
            add(0, 1, () -> leader.limits(anyLimits()));
        }

        /** Each run has its own mix of commands. */
        private void add(int weightMin, int weightMax, Runnable command) {
            commands.addAll(Collections.nCopies(random.nextInt(weightMin, weightMax + 1), command));
        }

        void run() {
            for (int step = 0; step < COMMANDS; step++) {
                commands.get(random.nextInt(commands.size())).run();
                leader.compareState();
                if (random.nextBoolean()) {
                    leader.compareEffects();
                }
            }
        }

        private void fetch() {
            while (log.endOffset() < leader.naive.endOffset() + random.nextInt(30)) {
                log.add(1 + random.nextInt(random.nextBoolean() ? 3 : 16), random.nextInt(12) == 0);
            }
            String member = anyMember();
            Demand demand = new Demand(random.nextInt(25), random.nextInt(25), random.nextBoolean());
            List<OutlinedLog.Batch> batches = log.from(leader.naive.nextFetchOffset());
            int readable = Math.min(batches.size(), 1 + random.nextInt(12));
            leader.fetch(member, demand, batches.subList(0, readable));
        }

        private void acknowledge() {
            String member = anyMember();
            byte usual = anyType();
            boolean isMixed = random.nextBoolean();
            NavigableMap<Long, Byte> types = new TreeMap<>();
            for (long offset : leader.naive.lockedBy(member)) {
                if (!isMixed || random.nextInt(5) > 0) {
                    types.put(offset, isMixed && random.nextBoolean() ? anyType() : usual);
                }
            }
            if (random.nextInt(6) == 0) {
                types.put(anyOffset(), usual);
            }
            leader.acknowledge(member, types);
        }

        private void failWrite() {
            leader.openWrite().ifPresent(write -> {
                strayWrites.add(write);
                leader.endWrite(false);
            });
        }

        private void changeLeader() {
            leader.openWrite().filter(any -> random.nextBoolean()).ifPresent(store::apply);
            leader.close();
            strayWrites.clear();
            leader = new ComparedLeader(store, leader.naive.limits, leader.naive.nowMs);
            leader.logStartsAt(logStartOffset);
        }

        private void moveLogStart() {
            logStartOffset = Math.clamp(anyOffset(), logStartOffset, log.endOffset());
            leader.logStartsAt(logStartOffset);
        }

        private long anyOffset() {
            return Math.max(0, random.nextLong(leader.naive.startOffset - 5, leader.naive.endOffset() + 10));
        }

        private String anyMember() {
            return "member " + random.nextInt(3);
        }

        private byte anyType() {
            return (byte) (random.nextInt(3) == 0 ? OnSharePartition.RELEASE : random.nextInt(5));
        }

        private ShareLimits anyLimits() {
            return new ShareLimits(
                    100 * random.nextInt(1, 20),
                    random.nextInt(2, 11),
                    random.nextInt(5, 80),
                    random.nextInt(5) > 0,
                    random.nextBoolean(),
                    new Backoff(random.nextBoolean() ? 0 : 50 * random.nextInt(1, 4), random.nextInt(800)),
                    false,
                    Lookahead.NONE);
        }
    }
}
