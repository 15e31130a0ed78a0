package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.classic.ClassicPart;
import io.ottla.broker.coordinator.group.classic.GroupConversion;
import io.ottla.broker.coordinator.group.classic.MemberIds;
import io.ottla.broker.coordinator.group.consumer.ConsumerGroupPart;
import io.ottla.broker.coordinator.group.offset.OffsetSettings;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupFacts;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.share.ShareGroupPart;
import io.ottla.broker.coordinator.group.streams.StreamsGroupPart;
import io.ottla.broker.coordinator.runtime.CoordinatorKind;
import io.ottla.broker.coordinator.runtime.CoordinatorMachine;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.coordinator.runtime.EffectOrigin;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.security.audit.AuditLine;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.budget.Sender;
import io.ottla.storage.budget.StateKind;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Tells the coordinator runtime how to run group coordinators: their topic, record format and state machine. */
public final class GroupCoordinatorKind implements CoordinatorKind<GroupCommand, GroupEvent, ApiMessage> {
    public static final String TOPIC = "__consumer_offsets";

    private final GroupCoordinatorSettings settings;
    private final OffsetSettings offsets;
    private final Function<ClusterImage, BrokerConfigs> configs;
    private final RandomGenerator random;
    private final BiConsumer<Effect, EffectOrigin<GroupCommand>> effects;

    /**
     * @param configs finds this broker's configuration in a cluster image
     * @param random for the ids of members; must be safe for several threads
     * @param effects does the work that groups need outside of their coordinator
     */
    public GroupCoordinatorKind(
            GroupCoordinatorSettings settings,
            Function<ClusterImage, BrokerConfigs> configs,
            RandomGenerator random,
            BiConsumer<Effect, EffectOrigin<GroupCommand>> effects) {
        this.settings = settings;
        this.configs = configs;
        this.random = random;
        this.effects = effects;
        Map<String, String> given = configs.apply(ClusterImage.empty("")).given();
        this.offsets = new OffsetSettings(
                settings.offsetMetadataLengthMax(),
                settings.offsetsRetentionMs(),
                settings.offsetsRetentionCheckIntervalMs(),
                OffsetSettings.keepsIdleOffsets(given),
                OttlaConfigKeys.hasBin(given));
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    @Override
    public int partitionsByDefault() {
        return settings.topicPartitions();
    }

    @Override
    public StateKind stateKind() {
        return StateKind.GROUPS;
    }

    @Override
    public Optional<Sender.Source> senderOf(GroupCommand command) {
        return switch (command) {
            case GroupCommand.Request<?> request -> Optional.of(request.caller());
            case GroupCommand.TransactionalCommit commit -> Optional.of(commit.caller());
            case GroupCommand.Audited audited -> senderOf(audited.request());
            case GroupCommand.OfPart own -> own.sentBy();
            case GroupCommand.ClusterChanged change -> Optional.empty();
            case GroupCommand.ListFrom range -> Optional.empty();
            case GroupCommand.DropOffsets drop -> Optional.empty();
            case GroupCommand.OffsetsOfTopic _, GroupCommand.ReturnOffsets _ -> Optional.empty();
        };
    }

    @Override
    public Compression compression() {
        return Compression.forId(settings.topicCompressionCodec()).orElse(Compression.NONE);
    }

    @Override
    public int commitTimeoutMs() {
        return settings.commitTimeoutMs();
    }

    @Override
    public CoordinatorMachine<GroupCommand, GroupEvent, ApiMessage> newMachine(int partition) {
        BrokerConfigs initial = configs.apply(ClusterImage.empty(""));
        AllGroups groups = new AllGroups();
        GroupSurroundings surroundings = new GroupSurroundings(groups, initial);
        ClassicPart classic = new ClassicPart(settings.classic(), new MemberIds(this::newId));
        ConsumerGroupPart consumer = ConsumerGroupPart.of(
                initial,
                classic.groups(),
                new GroupConversion(settings.classic()),
                () -> newUuid().toString(),
                (caller, topic) -> caller.visibleTopics().test(topic),
                groupId -> groups.facts(groupId).map(GroupFacts::type));
        groups.add(GroupType.CLASSIC, classic);
        groups.add(GroupType.CONSUMER, consumer);
        groups.addOnFirstUse(GroupType.SHARE, () -> new ShareGroupPart(surroundings));
        groups.addOnFirstUse(GroupType.STREAMS, () -> new StreamsGroupPart(surroundings));
        return new GroupMachine(
                groups,
                surroundings,
                new ClassicRouter(groups, classic, consumer),
                offsets,
                new GroupWeights(classic.groups(), groups.offsets()));
    }

    @Override
    public void carryOut(Effect effect, EffectOrigin<GroupCommand> origin) {
        if (effect instanceof OffsetAudit audit) {
            audit.lines().forEach(AuditLine::write);
        } else if (effect instanceof IdleOffsets.Evicted evicted) {
            evicted.log();
        } else {
            effects.accept(effect, origin);
        }
    }

    /** A random id. Its text has the same form as the member ids that Kafka's consumers create. */
    private Uuid newUuid() {
        UUID id = newId();
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /** A random UUID (version 4). */
    private UUID newId() {
        long high = (random.nextLong() & ~0xF000L) | 0x4000L;
        long low = (random.nextLong() & ~(0b11L << 62)) | (0b10L << 62);
        return new UUID(high, low);
    }

    @Override
    public Optional<GroupEvent> read(ByteBuffer key, ByteBuffer value) {
        return GroupRecords.read(key, value);
    }

    /**
     * To skip a damaged record does little harm. If a group is lost, its members join again. If a committed offset is
     * lost, consumers read some records twice.
     */
    @Override
    public boolean canLoseRecords() {
        return true;
    }

    @Override
    public Optional<MetricName> counted(GroupEvent event) {
        return GroupCensus.counted(event);
    }

    @Override
    public GroupCommand clusterChanged(ClusterImage image, Optional<ImageDelta> delta) {
        return new GroupCommand.ClusterChanged(image, delta, configs.apply(image));
    }
}
