package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.controller.configdef.Secret;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A key that common tools write serves, or is refused with a command whose result serves. */
@Tag("full")
@Timeout(120)
class KeyFormsTest {
    private static final String CERTIFY =
            " && openssl req -x509 -key key -passin pass:tulip -subj /CN=a -CA ca.pem -CAkey ca.key -out crt"
                    + " && cat key ca.pem crt > node.pem";

    private OpenSsl openssl;

    @BeforeEach
    void makeKey(@TempDir Path folder) throws Exception {
        openssl = new OpenSsl(folder);
        openssl.authority("ca");
        openssl.run("openssl ecparam -genkey -name prime256v1 -out ec");
    }

    private TlsEndpoint open(String type, String file) throws TlsException {
        NodeConfig settings = NodeConfigs.builder()
                .set("listeners", "SSL://:0")
                .set("ssl.keystore.type", type)
                .set("ssl.keystore.location", openssl.path(file))
                .set("ssl.key.password", type.equals("PEM") ? "tulip" : "")
                .build();
        return TlsEndpoint.open(settings.tls(settings.configs()).getFirst(), Runnable::run);
    }

    private void assertServes(String type, String file) throws Exception {
        SSLEngine client = TestStores.trusting(Path.of(openssl.path("ca.pem"))).createSSLEngine();
        client.setUseClientMode(true);
        TrialHandshake.run(client, open(type, file).forClient().engine());
        assertThat(client.getSession().getPeerCertificates()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cat ec",
                "openssl ecparam -genkey -noout -name secp384r1",
                "openssl ec -in ec -aes256 -passout pass:tulip",
                "openssl genrsa -traditional -des3 -passout pass:tulip",
                "openssl pkcs8 -topk8 -in ec -v2 des3 -passout pass:tulip",
                "openssl pkcs8 -topk8 -in ec -v2 aes192 -v2prf hmacWithSHA1 -passout pass:tulip",
                "openssl pkcs8 -topk8 -in ec -v1 PBE-SHA1-3DES -passout pass:tulip",
                "openssl genpkey -algorithm ed25519",
                "openssl genpkey -algorithm rsa-pss"
            })
    void aUsualKeyServes(String command) throws Exception {
        openssl.run(command + " > key" + CERTIFY);

        assertServes("PEM", "node.pem");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ec -aes256", "pkcs8 -topk8 -v2 des3", "pkcs8 -topk8 -v2 aes256"})
    void aPasswordMayHaveLettersBeyondAscii(String form) throws Exception {
        openssl.run("openssl " + form + " -in ec -out key -passout pass:$(printf 't\\303\\274lip')");
        String key = Files.readString(Path.of(openssl.path("key")));

        assertThat(Pem.privateKey(key, new Secret("tülip")).getAlgorithm()).isEqualTo("EC");
    }

    @ParameterizedTest
    @CsvSource({
        "PEM, cat key; openssl crl2pkcs7 -nocrl -certfile node.pem",
        "PEM, sed 's/$/\\\\n/' node.pem | tr -d '\\n'",
        "PKCS12, openssl pkcs12 -export -in node.pem -passout pass:"
    })
    void aUsualFileServes(String type, String command) throws Exception {
        openssl.run("openssl pkey -in ec > key" + CERTIFY + " && (" + command + ") > store");

        assertServes(type, "store");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pkcs8 -topk8 -scrypt", "ec -camellia128", "ec -param_enc explicit"})
    void theAdviceForARareKeyGivesAFileThatServes(String form) throws Exception {
        openssl.run("cp ec key" + CERTIFY + " && openssl " + form
                + " -in ec -passout pass:tulip | cat - crt ca.pem > \"it's old\"");

        String message = assertThatThrownBy(() -> open("PEM", "it's old"))
                .hasMessageContaining("by: openssl pkey")
                .actual()
                .getMessage();
        openssl.run(message.substring(message.indexOf("openssl pkey")).replace(" -in ", " -passin pass:tulip -in "));

        assertServes("PEM", "new.pem");
    }

    @ParameterizedTest
    @CsvSource({
        "openssl ec -in ec -aes128 -passout pass:fern, ssl.key.password is wrong",
        "openssl pkcs8 -topk8 -in ec -v2 des3 -passout pass:fern, ssl.key.password is wrong",
        "openssl ec -in ec | sed 3d, its private key is damaged",
        "openssl ecparam -genkey -name secp256k1, P-256",
        "openssl pkey -in ec -outform DER, openssl pkey -inform DER"
    })
    void aRefusalNamesTheTrueCause(String command, String cause) throws Exception {
        openssl.run(command + " > store && if grep -q BEGIN store; then cat ca.pem >> store; fi");

        assertThatThrownBy(() -> open("PEM", "store")).hasMessageContaining(cause);
    }
}
