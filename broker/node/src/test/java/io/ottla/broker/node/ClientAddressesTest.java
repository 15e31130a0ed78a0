package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.net.BoundListener;
import io.ottla.broker.net.tls.TestStores;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which host a broker advertises when its settings name none. */
class ClientAddressesTest {
    private static final String LISTENER = "OUT";

    @TempDir
    private Path folder;

    private static NodeConfig.Builder listener(String protocol) {
        return NodeConfigs.builder()
                .set("listeners", "OUT://:9092,CONTROLLER://:9093")
                .set("listener.security.protocol.map", "CONTROLLER:PLAINTEXT,OUT:" + protocol)
                .set("ssl.keystore.location", "keys.p12")
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-256");
    }

    private static ClientAddresses addresses(NodeConfig.Builder builder, Map<String, X509Certificate> certificates) {
        NodeConfig settings = builder.build();
        return new ClientAddresses(settings.network(), settings.controller().quorum(), certificates);
    }

    private static String registeredHost(ClientAddresses addresses) {
        return addresses
                .toRegister(List.of(new BoundListener(LISTENER, new InetSocketAddress(9092))))
                .getFirst()
                .host();
    }

    private static String machineName() throws UnknownHostException {
        return InetAddress.getLocalHost().getCanonicalHostName();
    }

    private static void assertAdvertisesTheName(ClientAddresses addresses) throws UnknownHostException {
        assertThat(addresses.unadvertised()).isEmpty();
        assertThat(registeredHost(addresses)).isEqualTo(machineName());
    }

    private ClientAddresses withCertificateFor(String hosts) throws Exception {
        Path file = new TestStores(folder).keys("node", "-ext", "SAN=" + hosts);
        KeyStore store = KeyStore.getInstance(file.toFile(), TestStores.PASSWORD.toCharArray());
        return addresses(listener("SSL"), Map.of(LISTENER, (X509Certificate) store.getCertificate("key")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAINTEXT", "SASL_PLAINTEXT"})
    void aBrokerAloneNeedsNoDns(String protocol) {
        ClientAddresses addresses = addresses(listener(protocol), Map.of());

        assertThat(addresses.unadvertised()).containsExactly(LISTENER);
        assertThat(registeredHost(addresses)).isEqualTo("localhost");
    }

    @Test
    void aNodeOfAClusterAdvertisesTheNameOfItsMachine() throws UnknownHostException {
        assertAdvertisesTheName(addresses(
                listener("PLAINTEXT").set("controller.quorum.voters", "1@localhost:9093,2@localhost:9094"), Map.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SSL", "SASL_SSL"})
    void aListenerWithTlsAdvertisesTheName(String protocol) throws UnknownHostException {
        assertAdvertisesTheName(addresses(listener(protocol), Map.of()));
    }

    @Test
    void aListenerWithKerberosAdvertisesTheName() throws IOException {
        String keyTab = writeKeyTab().toString().replace('\\', '/');
        NodeConfig.Builder settings = listener("SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "GSSAPI")
                .set(
                        "listener.name.out.gssapi.sasl.jaas.config",
                        "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true keyTab=\"" + keyTab
                                + "\" principal=\"kafka/n1@EXAMPLE.ORG\";");

        assertAdvertisesTheName(addresses(settings, Map.of()));
    }

    /** A key tab in MIT's format, with one AES key for kafka/n1@EXAMPLE.ORG. */
    private Path writeKeyTab() throws IOException {
        Path file = folder.resolve("keytab");
        try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(file))) {
            out.writeShort(0x0502); // the format's version
            out.writeInt(55); // the entry's size
            out.writeShort(2); // the number of parts after the realm
            for (String part : List.of("EXAMPLE.ORG", "kafka", "n1")) {
                out.writeUTF(part);
            }
            out.writeInt(1); // the type of the name
            out.writeInt(0); // the time
            out.writeByte(1); // the key's version
            out.writeShort(17); // aes128-cts-hmac-sha1-96
            out.writeUTF("sixteen-byte-key");
        }
        return file;
    }

    @Test
    void aCertificateWithTheNameAndAnAddressGetsTheName() throws Exception {
        assertAdvertisesTheName(withCertificateFor("dns:" + machineName() + ",ip:127.0.0.1"));
    }

    @Test
    void aCertificateOnlyForAnAddressGetsTheAddress() throws Exception {
        assertThat(withCertificateFor("ip:127.0.0.1").unadvertised()).containsExactly(LISTENER);
    }
}
