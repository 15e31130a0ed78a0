package io.ottla.broker.api.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.message.CreateAclsRequest;
import io.ottla.wire.message.CreateAclsRequest.AclCreation;
import io.ottla.wire.message.CreateAclsResponse;
import io.ottla.wire.message.DeleteAclsRequest;
import io.ottla.wire.message.DeleteAclsRequest.DeleteAclsFilter;
import io.ottla.wire.message.DeleteAclsResponse;
import io.ottla.wire.message.DescribeAclsRequest;
import io.ottla.wire.message.DescribeAclsResponse;
import io.ottla.wire.message.SaslAuthenticateRequest;
import io.ottla.wire.message.SaslAuthenticateResponse;
import io.ottla.wire.message.SaslHandshakeRequest;
import io.ottla.wire.message.SaslHandshakeResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tests that a broker without authentication and authorisation answers with the same errors as Kafka. */
class SecurityHandlersTest {
    private static final byte ANY = 1;
    private static final DecidingController UNUSED = new DecidingController(BrokerConfigs.of(Map.of()));

    /** The errors that a handler answers with, in all its versions. */
    private static <Q extends ApiMessage, R extends ApiMessage> Set<ErrorCode> errors(
            ApiHandler<Q, R> handler, Q request, Calls.ResponseReader<R> reader, Function<R, List<Short>> codes) {
        List<ErrorCode> errors = new ArrayList<>();
        for (int version = handler.versions().lowest();
                version <= handler.versions().highest();
                version++) {
            codes.apply(Calls.call(handler, version, request, reader))
                    .forEach(code -> errors.add(ErrorCode.forCode(code)));
        }
        return Set.copyOf(errors);
    }

    private static DescribeAclsRequest describeAcls() {
        return new DescribeAclsRequest()
                .resourceTypeFilter(ANY)
                .patternTypeFilter(ANY)
                .operation(ANY)
                .permissionType(ANY);
    }

    private static AclCreation acl() {
        return new AclCreation()
                .resourceType(ANY)
                .resourcePatternType(ANY)
                .operation(ANY)
                .permissionType(ANY);
    }

    @Test
    void withoutAnAuthorizerAclRequestsAreRefused() {
        DeleteAclsFilter filter = new DeleteAclsFilter()
                .resourceTypeFilter(ANY)
                .patternTypeFilter(ANY)
                .operation(ANY)
                .permissionType(ANY);

        assertThat(errors(
                        new DescribeAclsHandler(() -> ClusterImage.empty("a")),
                        describeAcls(),
                        DescribeAclsResponse::read,
                        response -> List.of(response.errorCode())))
                .containsExactly(ErrorCode.SECURITY_DISABLED);
        assertThat(errors(
                        new CreateAclsHandler(UNUSED),
                        new CreateAclsRequest().creations(List.of(acl())),
                        CreateAclsResponse::read,
                        response -> response.results().stream()
                                .map(CreateAclsResponse.AclCreationResult::errorCode)
                                .toList()))
                .containsExactly(ErrorCode.SECURITY_DISABLED);
        assertThat(errors(
                        new DeleteAclsHandler(UNUSED),
                        new DeleteAclsRequest().filters(List.of(filter)),
                        DeleteAclsResponse::read,
                        response -> response.filterResults().stream()
                                .map(DeleteAclsResponse.DeleteAclsFilterResult::errorCode)
                                .toList()))
                .containsExactly(ErrorCode.SECURITY_DISABLED);
    }

    @Test
    void anAclWithAnUnknownTypeIsMalformed() {
        assertThatExceptionOfType(MalformedMessage.class)
                .isThrownBy(() -> errors(
                        new CreateAclsHandler(UNUSED),
                        new CreateAclsRequest().creations(List.of(acl(), acl().operation((byte) 0))),
                        CreateAclsResponse::read,
                        response -> List.of()))
                .withMessageContaining("operation 0");
        assertThatExceptionOfType(MalformedMessage.class)
                .isThrownBy(() -> errors(
                        new DescribeAclsHandler(() -> ClusterImage.empty("a")),
                        describeAcls().permissionType((byte) 0),
                        DescribeAclsResponse::read,
                        response -> List.of()))
                .withMessageContaining("permission type 0");
    }

    @Test
    void withoutAuthenticationLoginsAreRefused() {
        assertThat(errors(
                        new SaslHandshakeHandler(),
                        new SaslHandshakeRequest().mechanism("PLAIN"),
                        SaslHandshakeResponse::read,
                        response -> List.of(response.errorCode())))
                .containsExactly(ErrorCode.ILLEGAL_SASL_STATE);
        assertThat(errors(
                        new SaslAuthenticateHandler(() -> null),
                        new SaslAuthenticateRequest(),
                        SaslAuthenticateResponse::read,
                        response -> List.of(response.errorCode())))
                .containsExactly(ErrorCode.ILLEGAL_SASL_STATE);
    }
}
