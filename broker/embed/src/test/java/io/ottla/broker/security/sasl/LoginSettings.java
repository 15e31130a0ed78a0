package io.ottla.broker.security.sasl;

import io.ottla.broker.config.Security;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsBridge;
import io.ottla.broker.security.oauth.TestIssuer;
import io.ottla.broker.security.oauth.TokenUsers;

/** For tests: the settings of a node whose only listener, {@code EXT}, has logins. */
final class LoginSettings {
    private final Settings.Builder builder = Settings.builder()
            .set("listeners", "EXT://localhost:0")
            .set("listener.security.protocol.map", "EXT:SASL_PLAINTEXT")
            .set("inter.broker.listener.name", "EXT");

    LoginSettings(String mechanisms) {
        set("sasl.enabled.mechanisms", mechanisms);
    }

    /** Settings for the tokens of {@link TestIssuer}, whose keys are at this address. */
    static LoginSettings forTokens(String keySet) {
        return new LoginSettings("OAUTHBEARER")
                .set("sasl.oauthbearer.jwks.endpoint.url", keySet)
                .set("sasl.oauthbearer.expected.issuer", TestIssuer.NAME)
                .set("sasl.oauthbearer.expected.audience", TestIssuer.AUDIENCE);
    }

    LoginSettings set(String key, String value) {
        builder.set(key, value);
        return this;
    }

    LoginSettings options(SaslMechanism mechanism, String options) {
        return set(
                "listener.name.ext." + mechanism.keyName() + ".sasl.jaas.config",
                mechanism.moduleClass() + " required " + options + ";");
    }

    SaslSettings ofClients() {
        return ((Security.Sasl) SettingsBridge.unwrap(builder)
                        .build()
                        .network()
                        .listener("EXT")
                        .orElseThrow()
                        .security())
                .logins();
    }

    /** Makes the node part of a cluster, and returns its login at other brokers. Opens no port. */
    ClientLogin ofNode(SaslMechanism mechanism) {
        set("listeners", "EXT://localhost:9092,CONTROLLER://localhost:9093");
        set("listener.security.protocol.map", "EXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT");
        set("controller.quorum.voters", "1@localhost:9093,2@localhost:9094");
        set("sasl.mechanism.inter.broker.protocol", mechanism.saslName());
        return SettingsBridge.unwrap(builder)
                .build()
                .network()
                .ownLogins()
                .atBrokers()
                .orElseThrow();
    }

    /** Returns the last step of a client's login with this token. */
    SaslServer.Step logIn(String token, long nowMs) {
        OauthServer server = new OauthServer(new TokenUsers(ofClients().tokens().orElseThrow()), () -> nowMs);
        SaslServer.Step first = server.step(new TokenLogin.Client(token).begin());
        return first instanceof SaslServer.Step.Challenge ? server.step(new byte[] {1}) : first;
    }
}
