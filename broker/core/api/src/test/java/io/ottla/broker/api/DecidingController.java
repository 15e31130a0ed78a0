package io.ottla.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.CommandReply;
import io.ottla.controller.Controller;
import io.ottla.controller.ImageListener;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.DelegationTokenKeys;
import io.ottla.controller.configdef.KnownConfigRules;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.DecisionRules;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.Policy;
import io.ottla.controller.decide.SessionView;
import io.ottla.controller.decide.VoterFacts;
import io.ottla.controller.decide.election.BrokenLinks;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;

/**
 * Stands in for the controller in tests of request handlers. Decides each command at once, with the real code, but has
 * no log and no threads.
 */
public final class DecidingController implements Controller {

    private final ImageBuilder builder = new ImageBuilder(ClusterImage.empty("cluster"));
    private final BrokerConfigs file;
    private final Random random = new Random(1);

    /** When set, each command is refused with this error, as by a controller that is shutting down. */
    private ApiError refusal;

    public DecidingController(BrokerConfigs file) {
        this.file = file;
        apply(new FeatureLevelRecord().name(MetadataVersion.FEATURE).featureLevel(MetadataVersion.HIGHEST));
    }

    public void refuseAll(ApiError error) {
        this.refusal = error;
    }

    public void apply(ApiMessage record) {
        builder.apply(record);
    }

    public void addTopic(String name) {
        apply(new TopicRecord().name(name).topicId(new Uuid(1, name.hashCode())));
    }

    /** Adds an active broker with one listener. */
    public void addBroker(int id, String listener) {
        apply(new RegisterBrokerRecord()
                .brokerId(id)
                .fenced(false)
                .endPoints(List.of(new RegisterBrokerRecord.BrokerEndpoint()
                        .name(listener)
                        .host("localhost")
                        .port(9092))));
    }

    public void addFencedBroker(int id) {
        apply(new RegisterBrokerRecord().brokerId(id).fenced(true));
    }

    public void set(ConfigResource resource, String key, String value) {
        apply(new ConfigRecord()
                .resourceType(resource.type().id())
                .resourceName(resource.name())
                .name(key)
                .value(value));
    }

    /**
     * The changes since the last call.
     *
     * @param before the image at the last call
     */
    public ImageDelta takeDelta(ClusterImage before) {
        return builder.takeDelta(before);
    }

    /** Knows only that all brokers reach each other. The commands of these tests ask for nothing else. */
    private static SessionView sessions() {
        InvocationHandler answers = (view, method, arguments) -> {
            assertThat(method.getName()).as("the question about sessions").isEqualTo("links");
            return new BrokenLinks(0);
        };
        return (SessionView)
                Proxy.newProxyInstance(SessionView.class.getClassLoader(), new Class<?>[] {SessionView.class}, answers);
    }

    @Override
    public <R> void submit(Command<R> command, CommandReply<R> reply) {
        if (refusal != null) {
            reply.refused(refusal);
            return;
        }
        DecisionRules rules = new DecisionRules(
                1, 1, (short) 1, new KnownConfigRules(file), FeaturePolicy.CURRENT, DelegationTokenKeys.rules(file));
        DecisionInput input = new DecisionInput(
                image(), 0, 0, new VoterFacts((short) 1, List.of(), List.of()), random, sessions(), rules, Policy.NONE);
        switch (command.decide(input)) {
            case Decision.Accepted<R> accepted -> {
                accepted.records().forEach(record -> apply(record.message()));
                reply.done(accepted.reply());
            }
            case Decision.Rejected<R> rejected -> reply.refused(rejected.error());
        }
    }

    @Override
    public ClusterImage image() {
        return builder.visible();
    }

    @Override
    public void addListener(ImageListener listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map<Uuid, Integer> epochsOfDeletedTopics() {
        return Map.of();
    }

    @Override
    public Set<Uuid> deletedTopics() {
        return Set.of();
    }

    @Override
    public QuorumInfo quorum() {
        throw new UnsupportedOperationException();
    }

    @Override
    public SortedMap<String, Short> finalizedFeatures() {
        return FeaturePolicy.CURRENT.effectiveLevels(image().features(), (short) 1);
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
