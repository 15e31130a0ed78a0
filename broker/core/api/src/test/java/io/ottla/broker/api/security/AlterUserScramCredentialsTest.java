package io.ottla.broker.api.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.decide.ApiError;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.AlterUserScramCredentialsRequest;
import io.ottla.wire.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.ottla.wire.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.ottla.wire.message.AlterUserScramCredentialsResponse;
import io.ottla.wire.message.DescribeUserScramCredentialsRequest;
import io.ottla.wire.message.DescribeUserScramCredentialsResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests AlterUserScramCredentials, which stores and deletes the SCRAM credentials of users. */
class AlterUserScramCredentialsTest {
    private static final byte SHA_512 = 2;

    private final DecidingController controller = new DecidingController(BrokerConfigs.of(Map.of()));

    private final AlterUserScramCredentialsRequest request = new AlterUserScramCredentialsRequest()
            .deletions(List.of(new ScramCredentialDeletion().name("nobody").mechanism(SHA_512)))
            .upsertions(List.of(new ScramCredentialUpsertion()
                    .name("alice")
                    .mechanism(SHA_512)
                    .iterations(4096)
                    .salt(ByteBuffer.allocate(8))
                    .saltedPassword(ByteBuffer.allocate(64))));

    /** Sends the request. Returns each user with the error, such as {@code alice NONE}. */
    private List<String> alter() {
        AlterUserScramCredentialsResponse response = Calls.call(
                new AlterUserScramCredentialsHandler(controller, false),
                0,
                request,
                AlterUserScramCredentialsResponse::read);
        return response.results().stream()
                .map(result -> result.user() + " " + ErrorCode.forCode(result.errorCode()))
                .toList();
    }

    @Test
    void storedCredentialsCanBeDescribed() {
        assertThat(alter()).containsExactly("nobody RESOURCE_NOT_FOUND", "alice NONE");

        DescribeUserScramCredentialsResponse described = Calls.call(
                new DescribeUserScramCredentialsHandler(controller::image),
                0,
                new DescribeUserScramCredentialsRequest(),
                DescribeUserScramCredentialsResponse::read);
        assertThat(described.results()).singleElement().satisfies(user -> {
            assertThat(user.user()).isEqualTo("alice");
            assertThat(user.credentialInfos()).singleElement().satisfies(credential -> {
                assertThat(credential.mechanism()).isEqualTo(SHA_512);
                assertThat(credential.iterations()).isEqualTo(4096);
            });
        });
    }

    @Test
    void aRefusalByTheControllerAppliesToAllUsers() {
        controller.refuseAll(new ApiError(ErrorCode.NOT_CONTROLLER, null));

        assertThat(alter()).containsExactly("nobody NOT_CONTROLLER", "alice NOT_CONTROLLER");
    }
}
