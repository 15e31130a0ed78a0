package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest.TopicPartitions;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests consumer groups whose members change their subscriptions all the time. Topics are also deleted and created
 * again. In the end, each group must have exactly one owner for each partition that its members subscribe to.
 * With every other seed, the searches by regular expressions take long.
 */
class ChangingSubscriptionsTest {
    private static final List<String> TOPICS = List.of("a1", "a2", "b1", "b2");
    private static final List<String> REGEXES = List.of("", "a.*", "b.*", ".*1", "[ab]2");
    private static final int MEMBERS = 7;
    private static final int STEPS = 300;
    private static final int ROUNDS_TO_SETTLE = 60;

    @Test
    @Seeded(60)
    void membersGetExactlyTheirSubscribedTopics(Seeds seeds) {
        seeds.forEach(ChangingSubscriptionsTest::simulate);
    }

    private static void simulate(long seed) {
        Random random = new Random(seed);
        MachineRun run = new MachineRun(seed);
        run.holdsSearches = seed % 2 == 0;
        Map<String, Uuid> topics = new TreeMap<>();
        Map<String, Integer> partitionCounts = new TreeMap<>();
        List<Member> members = IntStream.range(0, MEMBERS)
                .mapToObj(i -> new Member(run, "g" + i % 2, i, random))
                .toList();
        for (int step = 0; step < STEPS; step++) {
            Member member = members.get(random.nextInt(MEMBERS));
            switch (random.nextInt(16)) {
                case 0 -> {
                    String topic = TOPICS.get(random.nextInt(TOPICS.size()));
                    if (topics.containsKey(topic)) {
                        run.deleteTopic(topics.remove(topic));
                    } else {
                        // createTopic makes the id from the name and the partition count. A new count gives a new id.
                        partitionCounts.merge(topic, 1, Integer::sum);
                        topics.put(topic, run.createTopic(topic, partitionCounts.get(topic)));
                    }
                }
                case 1 -> {
                    if (random.nextInt(3) == 0) {
                        run.restart();
                    }
                }
                case 2 -> member.leave(random.nextBoolean());
                case 3 -> member.crash();
                case 4 -> member.changeSubscription();
                case 5 -> run.advance(random.nextInt(50_000));
                case 6, 7 -> run.advance(random.nextInt(3_000));
                default -> member.beat();
            }
            if (step % 20 == 0) {
                run.finishSearches();
            }
        }
        for (int round = 0; round < ROUNDS_TO_SETTLE; round++) {
            members.forEach(Member::beat);
            run.advance(5_000);
            if (round % 3 == 0) {
                run.finishSearches();
            }
        }
        topics.forEach((topic, id) -> {
            check(members, "g0", topic, id, partitionCounts.get(topic));
            check(members, "g1", topic, id, partitionCounts.get(topic));
        });
    }

    private static void check(List<Member> members, String groupId, String topic, Uuid id, int partitions) {
        List<Integer> owned = new ArrayList<>();
        boolean isWanted = false;
        for (Member member : members) {
            if (member.groupId.equals(groupId)) {
                List<Integer> has = member.owned.getOrDefault(id, List.of());
                assertThat(has.isEmpty() || member.wants(topic))
                        .as("%s has %s of %s", member.memberId, has, topic)
                        .isTrue();
                owned.addAll(has);
                isWanted |= member.wants(topic);
            }
        }
        List<Integer> expected =
                isWanted ? IntStream.range(0, partitions).boxed().toList() : List.of();
        assertThat(owned).as("%s in %s", topic, groupId).containsExactlyInAnyOrderElementsOf(expected);
    }

    /** A member that uses the consumer protocol. It sends its subscription when it joins, and after a change. */
    private static final class Member {
        private final MachineRun run;
        private final String groupId;
        private final String name;
        private final String instanceId;
        private final Random random;
        private final Map<Uuid, List<Integer>> owned = new TreeMap<>();
        private String memberId = "";
        private int lives;
        private int epoch;
        private boolean isThere;
        private boolean hasNews;
        private List<String> topics = List.of();
        private String regex = "";

        private Member(MachineRun run, String groupId, int number, Random random) {
            this.run = run;
            this.groupId = groupId;
            this.name = "m" + number;
            this.instanceId = number % 3 == 0 ? "i" + number : null;
            this.random = random;
            changeSubscription();
        }

        private void changeSubscription() {
            topics = random.nextBoolean() ? List.of(TOPICS.get(random.nextInt(TOPICS.size()))) : List.of();
            regex = REGEXES.get(random.nextInt(REGEXES.size()));
            hasNews = true;
        }

        private boolean wants(String topic) {
            return topics.contains(topic) || topic.matches(regex);
        }

        private void crash() {
            isThere = false;
        }

        private void leave(boolean comesBack) {
            if (isThere) {
                // The epoch -1 means that the member leaves for good, and -2 that a static member will come back.
                run.ask(1, request().memberEpoch(comesBack && instanceId != null ? -2 : -1));
                crash();
            }
        }

        private ConsumerGroupHeartbeatRequest request() {
            return new ConsumerGroupHeartbeatRequest()
                    .groupId(groupId)
                    .memberId(memberId)
                    .instanceId(instanceId)
                    .memberEpoch(epoch);
        }

        private void beat() {
            if (!isThere) {
                lives++;
                memberId = name + "-" + lives;
                isThere = true;
                rejoin();
            }
            ConsumerGroupHeartbeatRequest request = request().topicPartitions(reported());
            if (epoch == 0 || hasNews) {
                request.rebalanceTimeoutMs(30_000).subscribedTopicNames(topics).subscribedTopicRegex(regex);
            }
            ConsumerGroupHeartbeatResponse response = (ConsumerGroupHeartbeatResponse) run.ask(1, request);
            if (response.errorCode() == ErrorCode.NONE.code()) {
                hasNews = false;
                epoch = response.memberEpoch();
                if (response.assignment() != null) {
                    owned.clear();
                    response.assignment()
                            .topicPartitions()
                            .forEach(assigned -> owned.put(assigned.topicId(), assigned.partitions()));
                }
            } else if (response.errorCode() == ErrorCode.FENCED_INSTANCE_ID.code()) {
                crash();
            } else {
                rejoin();
            }
        }

        private void rejoin() {
            epoch = 0;
            owned.clear();
        }

        private List<TopicPartitions> reported() {
            List<TopicPartitions> reported = new ArrayList<>();
            owned.forEach((id, partitions) ->
                    reported.add(new TopicPartitions().topicId(id).partitions(partitions)));
            return reported;
        }
    }
}
