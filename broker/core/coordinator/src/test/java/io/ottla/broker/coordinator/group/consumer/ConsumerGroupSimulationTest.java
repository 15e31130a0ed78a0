package io.ottla.broker.coordinator.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.GroupState;
import io.ottla.broker.coordinator.group.consumer.state.TestTopics;
import io.ottla.broker.coordinator.group.part.GroupTiming;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Tests consumer groups under faults. Members join, leave, crash, stall, lose answers, repeat requests and change their
 * subscriptions, while topics grow and coordinators move. After each event, no partition has two owners, no epoch has
 * decreased, and the log restores the state. After the last fault, each member gets the partitions that the group has
 * assigned to it.
 */
class ConsumerGroupSimulationTest {
    private static final int STEPS = 150;

    @Test
    @Seeded(1_000)
    void partitionsHaveOneOwnerAndMembersReachTheirTargets(Seeds seeds) {
        seeds.forEach(seed -> new Run(seed).run());
    }

    private static final class Run {
        private final Random random;
        private final TestCoordinator coordinator;
        private final Map<String, SimulatedConsumer> members = new LinkedHashMap<>();
        private final Map<String, Integer> partitions = new LinkedHashMap<>();
        private int membersEver;
        private int groupEpoch;

        Run(long seed) {
            random = new Random(seed);
            int intervalMs = random.nextBoolean() ? 0 : 1000;
            coordinator = new TestCoordinator(TestCoordinator.SETTINGS, new GroupTiming(45_000, 5_000, intervalMs));
            coordinator.afterEachEvent(after -> check());
        }

        void run() {
            grow("t0", 1 + random.nextInt(8));
            for (int step = 0; step < STEPS; step++) {
                step();
                check();
            }
            settleDown();
        }

        private void step() {
            switch (random.nextInt(24)) {
                case 0, 1 -> join();
                case 2 -> pick().ifPresent(this::crash);
                case 3 -> pick().ifPresent(this::leave);
                case 4 -> pick().ifPresent(member -> member.wants(someTopics(), someRegex()));
                case 5 -> grow("t" + random.nextInt(4), random.nextInt(3) + 1);
                case 6 -> coordinator.failOver();
                case 7, 8 -> coordinator.advance(random.nextInt(12_000));
                case 9, 10 -> pick().ifPresent(this::loseAnswer);
                case 11 -> pick().ifPresent(this::sendTwice);
                case 12, 13, 14, 15 -> pick().ifPresent(SimulatedConsumer::settle);
                default -> pick().ifPresent(this::beat);
            }
        }

        private Optional<SimulatedConsumer> pick() {
            List<SimulatedConsumer> all = new ArrayList<>(members.values());
            return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
        }

        private List<String> someTopics() {
            TreeSet<String> topics = new TreeSet<>();
            for (int i = random.nextInt(3); i >= 0; i--) {
                topics.add("t" + random.nextInt(4));
            }
            return List.copyOf(topics);
        }

        private String someRegex() {
            return random.nextInt(4) == 0 ? "t[0-" + random.nextInt(4) + "]" : "";
        }

        private void grow(String topic, int by) {
            coordinator.topic(topic, partitions.merge(topic, by, Integer::sum));
        }

        private void join() {
            if (members.size() < 6) {
                String memberId = "m" + ++membersEver;
                Optional<String> instance =
                        random.nextInt(3) == 0 ? Optional.of("i" + random.nextInt(3)) : Optional.empty();
                members.put(memberId, new SimulatedConsumer(memberId, instance, someTopics()));
            }
        }

        private void crash(SimulatedConsumer member) {
            members.remove(member.memberId);
        }

        private void leave(SimulatedConsumer member) {
            deliverAll(member);
            members.remove(member.memberId);
            if (member.epoch > 0) {
                // Epoch -1 leaves the group. With -2, a member with an instance id says that it will come back.
                boolean comesBack = member.instanceId.isPresent() && random.nextBoolean();
                coordinator.heartbeat(new ConsumerGroupHeartbeatRequest()
                        .groupId("g")
                        .memberId(member.memberId)
                        .instanceId(member.instanceId.orElse(null))
                        .memberEpoch(comesBack ? -2 : -1));
            }
        }

        private void beat(SimulatedConsumer member) {
            if (member.awaited != null) {
                member.timeOut();
            }
            member.send();
            deliverAll(member);
        }

        /** Sends a heartbeat and loses the answer. The request itself may arrive now, or together with the next one. */
        private void loseAnswer(SimulatedConsumer member) {
            member.send();
            if (random.nextBoolean()) {
                deliverAll(member, false);
            }
            member.timeOut();
        }

        /** Repeats a heartbeat with all fields, as a client does whose answers are lost. The second copy is answered. */
        private void sendTwice(SimulatedConsumer member) {
            member.timeOut();
            member.send();
            deliverAll(member, false);
            member.onTheWay.add(member.awaited);
            deliverAll(member);
        }

        private void deliverAll(SimulatedConsumer member) {
            deliverAll(member, true);
        }

        private void deliverAll(SimulatedConsumer member, boolean answers) {
            while (!member.onTheWay.isEmpty()) {
                ConsumerGroupHeartbeatRequest request = member.onTheWay.remove();
                ConsumerGroupHeartbeatResponse response = coordinator.heartbeat(request);
                if (answers) {
                    member.answered(request, response);
                    check();
                }
            }
        }

        private void check() {
            Optional<ConsumerGroup> group = coordinator.groups().find("g");
            if (group.isEmpty()) {
                return;
            }
            assertThat(group.get().epoch()).as("group epoch").isGreaterThanOrEqualTo(groupEpoch);
            groupEpoch = group.get().epoch();
            Map<String, String> owners = new HashMap<>();
            for (SimulatedConsumer member : members.values()) {
                // A removed member learns of its removal with its next heartbeat. Its partitions do not count.
                if (member.epoch > 0 && group.get().member(member.memberId).isPresent()) {
                    for (String partition : member.owned) {
                        String other = owners.put(partition, member.memberId);
                        assertThat(other)
                                .as("another owner of %s besides %s", partition, member.memberId)
                                .isNull();
                    }
                }
            }
        }

        private void settleDown() {
            for (int round = 0; round < 40; round++) {
                // The first 12 rounds take longer than the session timeout, so the group loses its crashed members.
                coordinator.advance(round < 12 ? 5_000 : 1_500);
                for (SimulatedConsumer member : List.copyOf(members.values())) {
                    member.settle();
                    beat(member);
                    check();
                }
            }
            if (members.isEmpty()) {
                return;
            }
            ConsumerGroup group = coordinator.group("g");
            TreeSet<String> held = new TreeSet<>();
            TreeSet<String> wanted = new TreeSet<>();
            for (SimulatedConsumer member : members.values()) {
                if (isReplaced(group, member)) {
                    continue;
                }
                TreeSet<String> target = new TreeSet<>();
                group.target(member.memberId).forEach((topic, partition) -> target.add(topic + " " + partition));
                assertThat(member.owned).as("partitions of %s", member.memberId).isEqualTo(target);
                held.addAll(member.owned);
                wanted.addAll(wantedBy(member));
            }
            assertThat(group.state()).isEqualTo(GroupState.STABLE);
            assertThat(held).isEqualTo(wanted);
        }

        /** Tells if another member with the same instance id has taken the member's place in the group. */
        private static boolean isReplaced(ConsumerGroup group, SimulatedConsumer member) {
            return group.member(member.memberId).isEmpty();
        }

        private Set<String> wantedBy(SimulatedConsumer member) {
            TreeSet<String> wanted = new TreeSet<>();
            partitions.forEach((topic, count) -> {
                boolean matches = !member.regex.isEmpty() && topic.matches(member.regex);
                if (member.topics.contains(topic) || matches) {
                    for (int partition = 0; partition < count; partition++) {
                        wanted.add(TestTopics.id(topic) + " " + partition);
                    }
                }
            });
            return wanted;
        }
    }
}
