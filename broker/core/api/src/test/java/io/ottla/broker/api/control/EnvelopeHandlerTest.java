package io.ottla.broker.api.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.api.quorum.DescribeQuorumHandler;
import io.ottla.broker.api.quorum.RaftHandler;
import io.ottla.broker.api.topic.CreateTopicsHandler;
import io.ottla.broker.control.link.UserGroupsField;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.ElementCost;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.access.UserGroups;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.decide.ApiError;
import io.ottla.storage.budget.StateBudget;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.ErrorSink;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.TooManyElements;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopic;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.DescribeQuorumRequest;
import io.ottla.wire.message.EnvelopeRequest;
import io.ottla.wire.message.EnvelopeResponse;
import io.ottla.wire.message.VoteRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests Envelope, in which a broker passes on a client's request to the active controller. */
class EnvelopeHandlerTest {
    private static final int VERSION = 7;
    private static final int CORRELATION = 4711;
    private static final byte[] CLIENT = {10, 0, 0, 9};

    private final DecidingController controller = new DecidingController(BrokerConfigs.of(Map.of()));
    private final List<RequestContext> contexts = new ArrayList<>();
    private final EnvelopeHandler handler = new EnvelopeHandler(List.of(
            new NotingHandler(),
            new RaftHandler(RaftHandler.Api.VOTE, null),
            new DescribeQuorumHandler(EnvelopeHandlerTest::followedQuorum, id -> Optional.empty())));

    @BeforeEach
    void addBroker() {
        controller.addBroker(1, "PLAINTEXT");
    }

    /** A principal as Kafka's brokers write it. */
    private static ByteBuffer principal() {
        DefaultKafkaPrincipalBuilder kafka = new DefaultKafkaPrincipalBuilder(null, null);
        return ByteBuffer.wrap(kafka.serialize(new KafkaPrincipal("User", "alice")));
    }

    /** The quorum as a follower knows it. */
    private static QuorumInfo followedQuorum() {
        return new QuorumInfo(OptionalInt.of(2), 5, OptionalLong.of(10), List.of(), List.of());
    }

    private static EnvelopeRequest envelope(byte[] request) {
        return new EnvelopeRequest()
                .requestData(ByteBuffer.wrap(request))
                .requestPrincipal(principal())
                .clientHostAddress(ByteBuffer.wrap(CLIENT));
    }

    private static byte[] newTopic() {
        CreateTopicsRequest request = new CreateTopicsRequest()
                .topics(List.of(new CreatableTopic()
                        .name("new")
                        .numPartitions(-1)
                        .replicationFactor((short) -1)
                        .assignments(List.of(new CreatableReplicaAssignment().brokerIds(List.of(1))))))
                .timeoutMs(1_000);
        return Calls.request(ApiKey.CREATE_TOPICS, VERSION, CORRELATION, request);
    }

    private EnvelopeResponse call(EnvelopeRequest request) {
        OpenedEnvelope sent = new OpenedEnvelope(request, new OpenedEnvelope.Refused(ErrorCode.NONE));
        return Calls.call(handler, 0, sent, EnvelopeResponse::read);
    }

    private ErrorCode error(EnvelopeRequest request) {
        EnvelopeResponse response = call(request);
        assertThat(response.responseData()).isNull();
        return ErrorCode.forCode(response.errorCode());
    }

    @Test
    void aRequestIsHandledAsIfItsClientHadSentIt() {
        ByteBuffer data = call(envelope(newTopic())).responseData();

        byte[] frame = new byte[data.remaining()];
        data.get(frame);
        CreateTopicsResponse response =
                Calls.response(frame, ApiKey.CREATE_TOPICS, VERSION, CORRELATION, CreateTopicsResponse::read);
        assertThat(response.topics().getFirst().errorCode()).isZero();
        assertThat(response.topics().getFirst().numPartitions()).isEqualTo(1);
        RequestContext context = contexts.getFirst();
        assertThat(context.principal()).isEqualTo(new Principal("User", "alice"));
        assertThat(context.connection().remote().getAddress().getAddress()).isEqualTo(CLIENT);
        assertThat(context.clientId()).isEqualTo("test");
    }

    @Test
    void theClientKeepsTheGroupsOfItsToken() {
        UserGroups groups = UserGroups.of(List.of("payments", "", "ä".repeat(UserGroups.NAME_CHARS_MAX)));

        call(envelope(newTopic()).unknownTaggedFields(UserGroupsField.of(groups)));
        call(envelope(newTopic()));

        assertThat(contexts).map(context -> context.principal().groups()).containsExactly(groups, UserGroups.NONE);
    }

    @Test
    void damagedGroupsAreRefused() {
        var truncated = new RawTaggedField(PrivateTags.USER_GROUPS, new byte[] {0, 9, 'a'});

        assertThat(error(envelope(newTopic()).unknownTaggedFields(List.of(truncated))))
                .isEqualTo(ErrorCode.PRINCIPAL_DESERIALIZATION_FAILURE);
    }

    @Test
    void aRequestInAnEnvelopeCountsAsMuchHeapAsADirectOne() {
        byte[] request = newTopic();
        WireReader direct = new WireReader(ByteBuffer.wrap(request), 1 << 20, ElementCost.of(ApiKey.CREATE_TOPICS));
        RequestHeader.read(direct, HeaderVersions.request(ApiKey.CREATE_TOPICS, VERSION));
        CreateTopicsRequest.read(direct, VERSION);

        WireReader enveloped = new WireReader(Encoder.encode(envelope(request), 0), 1 << 20, list -> 0);
        handler.read(enveloped, 0);

        assertThat(enveloped.cost()).isEqualTo(direct.cost()).isPositive();
    }

    /** After {@code UNSUPPORTED_VERSION}, the broker would close the connection, and the client would try again. */
    @Test
    void aRequestAboveTheLimitIsLeftToTheDispatcher() {
        WireReader body = new WireReader(Encoder.encode(envelope(newTopic()), 0), 1_000, list -> 0);
        assertThatThrownBy(() -> handler.read(body, 0)).isInstanceOf(TooManyElements.class);
    }

    @Test
    void theEnvelopeTellsThatThisNodeDoesNotLead() {
        controller.refuseAll(new ApiError(ErrorCode.NOT_CONTROLLER, "somebody else"));
        assertThat(error(envelope(newTopic()))).isEqualTo(ErrorCode.NOT_CONTROLLER);
    }

    /** A Kafka broker that gets {@code NOT_CONTROLLER} for an envelope looks for the new leader. */
    @Test
    void theEnvelopeTellsThatThisNodeCannotDescribeTheQuorum() {
        DescribeQuorumRequest request = new DescribeQuorumRequest()
                .topics(List.of(new DescribeQuorumRequest.TopicData()
                        .topicName("__cluster_metadata")
                        .partitions(List.of(new DescribeQuorumRequest.PartitionData().partitionIndex(0)))));
        assertThat(error(envelope(Calls.request(ApiKey.DESCRIBE_QUORUM, 2, CORRELATION, request))))
                .isEqualTo(ErrorCode.NOT_CONTROLLER);
    }

    @Test
    void aRequestThatBrokersMustNotPassOnIsRefused() {
        byte[] vote = Calls.request(ApiKey.VOTE, 0, 1, new VoteRequest());
        assertThat(error(envelope(vote))).isEqualTo(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void anUnknownVersionIsReportedOnTheEnvelope() {
        assertThat(error(envelope(Calls.prefix(ApiKey.CREATE_TOPICS.id(), 99, 1))))
                .isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
    }

    @Test
    void aDamagedEnvelopeIsRefused() {
        assertThat(error(envelope(newTopic()).requestPrincipal(ByteBuffer.wrap(new byte[] {0, 9, 1}))))
                .isEqualTo(ErrorCode.PRINCIPAL_DESERIALIZATION_FAILURE);
        assertThat(error(envelope(newTopic()).requestPrincipal(null)))
                .isEqualTo(ErrorCode.PRINCIPAL_DESERIALIZATION_FAILURE);
        assertThat(error(envelope(newTopic()).clientHostAddress(ByteBuffer.wrap(new byte[] {1, 2, 3}))))
                .isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(error(envelope(new byte[] {0, 19}))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
    }

    /** Handles CreateTopics, and keeps the context of each request. */
    private final class NotingHandler implements ApiHandler<CreateTopicsRequest, CreateTopicsResponse> {
        private final CreateTopicsHandler topics = new CreateTopicsHandler(
                controller,
                new MutationQuotas(BrokerConfigs.of(Map.of()), StateBudget.unlimited()),
                () -> BrokerConfigs.of(Map.of()));

        @Override
        public ApiKey key() {
            return topics.key();
        }

        @Override
        public Permit<CreateTopicsRequest, CreateTopicsResponse> permit(
                RequestContext context, CreateTopicsRequest request) {
            return topics.permit(context, request);
        }

        @Override
        public CreateTopicsRequest read(WireReader body, int version) {
            return topics.read(body, version);
        }

        @Override
        public void handle(
                RequestContext context, CreateTopicsRequest request, Responder<CreateTopicsResponse> responder) {
            contexts.add(context);
            topics.handle(context, request, responder);
        }

        @Override
        public void countErrors(CreateTopicsResponse response, ErrorSink errors) {
            topics.countErrors(response, errors);
        }
    }
}
