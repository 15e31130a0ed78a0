package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.cli.certificate.CertificateFolder;
import io.ottla.broker.net.tls.TlsSettings.Store;
import io.ottla.controller.configdef.Secret;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how key stores and trust stores are read, and the messages about a wrong type or a missing password. */
@Timeout(120)
class StoreFormsTest {
    @TempDir
    Path folder;

    @Test
    void theCertificatesOfAPemFileMayHaveAnyOrder() throws Exception {
        new CertificateFolder(folder).make(List.of("localhost"), List.of("alice"), Duration.ofDays(1), false);
        String authority = Files.readString(folder.resolve("ca.pem"));
        String broker = Files.readString(folder.resolve("broker.pem"));
        String other = Files.readString(folder.resolve("alice.pem"));

        Certificate[] chain = KeyStores.ofKeys(
                        keys("PEM", ""),
                        (authority + authority + other.substring(other.indexOf("-----BEGIN CERT")) + broker)
                                .getBytes(StandardCharsets.UTF_16))
                .getCertificateChain("key");

        assertThat(Stream.of(chain).map(each -> ((X509Certificate) each).getSubjectX500Principal()))
                .containsExactly(
                        ((X509Certificate) Pem.certificates(broker).getFirst()).getSubjectX500Principal(),
                        ((X509Certificate) Pem.certificates(authority).getFirst()).getSubjectX500Principal());
    }

    @Test
    void aStoreOfTheWrongTypeIsRefusedAndTheRightTypeNamed() {
        byte[] pem = "\uFEFF-----BEGIN PRIVATE KEY-----".getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> KeyStores.ofKeys(keys("JKS", ""), pem))
                .hasMessage("store (ssl.keystore.location): it is a PEM file; set ssl.keystore.type=PEM");
        assertThatThrownBy(() -> KeyStores.ofTrusted(trusted("JKS"), pem))
                .hasMessage("store (ssl.truststore.location): it is a PEM file; set ssl.truststore.type=PEM");
        assertThatThrownBy(() -> KeyStores.ofKeys(keys("PFX", "secret"), new byte[1]))
                .hasMessageEndingWith("ssl.keystore.type=PFX is unknown; use PKCS12, JKS or PEM");
    }

    @Test
    void aMissingPasswordIsNamed() throws Exception {
        Path jks = new TestStores(folder).keys("a", "-storetype", "JKS", "-keypass", "another-one");
        assertThatThrownBy(() -> KeyStores.ofKeys(keys("JKS", TestStores.PASSWORD), Files.readAllBytes(jks)))
                .hasMessageEndingWith("the key key has a password of its own; set ssl.key.password");

        KeyStore authorities = KeyStore.getInstance("PKCS12");
        authorities.load(null, null);
        authorities.setCertificateEntry("a", authority());
        ByteArrayOutputStream pkcs12 = new ByteArrayOutputStream();
        authorities.store(pkcs12, TestStores.PASSWORD.toCharArray());
        assertThatThrownBy(() -> KeyStores.ofTrusted(trusted("PKCS12"), pkcs12.toByteArray()))
                .hasMessageEndingWith("without ssl.truststore.password, Java finds no certificate in it");
    }

    private Certificate authority() throws Exception {
        new CertificateFolder(folder).make(List.of("localhost"), List.of("alice"), Duration.ofDays(1), false);
        return Pem.certificates(Files.readString(folder.resolve("ca.pem"))).getFirst();
    }

    private static Store keys(String type, String password) {
        Secret secret = password.isEmpty() ? Secret.NONE : new Secret(password);
        return new Store("ssl.keystore.", type, "store", secret, Secret.NONE, Secret.NONE, Secret.NONE);
    }

    private static Store trusted(String type) {
        return new Store("ssl.truststore.", type, "store", Secret.NONE, Secret.NONE, Secret.NONE, Secret.NONE);
    }
}
