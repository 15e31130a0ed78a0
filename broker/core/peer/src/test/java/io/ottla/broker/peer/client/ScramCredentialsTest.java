package io.ottla.broker.peer.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.ScramMechanism;
import io.ottla.wire.message.AlterUserScramCredentialsRequest;
import io.ottla.wire.message.AlterUserScramCredentialsResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScramCredentialsTest {
    @Test
    void aSaltLooksLikeThatOfAnUnknownUser() throws IOException {
        List<String> salts = new ArrayList<>();
        BrokerCalls brokers = (brokerId, call) -> {
            var request = (AlterUserScramCredentialsRequest) call.newest();
            request.upsertions()
                    .forEach(each -> salts.add(ISO_8859_1.decode(each.salt()).toString()));
            return new AlterUserScramCredentialsResponse();
        };

        ScramCredentials.set(
                brokers, List.of(new ScramCredentials.Password("shop", ScramMechanism.SCRAM_SHA_512, "hush")));

        assertThat(salts).singleElement().asString().matches("[0-9a-z]{16,26}");
    }
}
