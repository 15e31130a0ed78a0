package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.net.LogLines;
import io.ottla.broker.net.tls.TlsSettings.ClientAuth;
import io.ottla.broker.net.tls.TlsSettings.Store;
import io.ottla.controller.configdef.Secret;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.Key;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.EncryptedPrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a broker reads its TLS keys and certificates, and when it uses changed files. */
@Timeout(120)
@Tag("full")
class TlsStoresTest {
    /** Made by {@code openssl pkcs8 -topk8 -v2 aes-256-cbc}, with the password "secret". */
    private static final String ENCRYPTED = """
            -----BEGIN ENCRYPTED PRIVATE KEY-----
            MIHsMFcGCSqGSIb3DQEFDTBKMCkGCSqGSIb3DQEFDDAcBAjQkRMZdA5HUgICCAAw
            DAYIKoZIhvcNAgkFADAdBglghkgBZQMEASoEEGPGMcBGA5qiRtwwlR1s498EgZBE
            kRiRBKL2lQDmI3Iu/b6lY1MaJJacOa2/RWuMg9rq0nxHjRGoWDJ0XDwX1QA6iXWp
            Ry67ChahioMYGnqkMpnsC+k1rI6Mn9697QmppFSsd/rPGAtm1YwOvGk/AS055gBu
            muF1CPvZoXukYQkrF+IG1R4a0sCU2aDahkNi/aksbaPBtkyEIUkYXw2TJ8lRvmE=
            -----END ENCRYPTED PRIVATE KEY-----
            """;

    /** An RSA key in PKCS#8 is a header and the key in PKCS#1. For 2048 bits, the header has this length. */
    private static final int RSA_PREFIX_BYTES = 26;

    @TempDir
    Path folder;

    @Test
    void pemKeysAreReadInAllForms() throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("a", "-keyalg", "RSA", "-keysize", "2048");
        String certificate = Files.readString(stores.certificate(keys));
        byte[] key = key(keys).getEncoded();
        byte[] pkcs1 = Arrays.copyOfRange(key, RSA_PREFIX_BYTES, key.length);

        for (String text : List.of(pem("PRIVATE KEY", key), pem("RSA PRIVATE KEY", pkcs1))) {
            KeyStore read = KeyStores.ofKeys(inline(text, certificate), new byte[0]);
            assertThat(read.getKey("key", new char[0]).getEncoded()).isEqualTo(key);
        }
    }

    @Test
    void anEncryptedKeyNeedsItsPassword() throws Exception {
        assertThat(Pem.privateKey(ENCRYPTED, new Secret("secret")).getAlgorithm())
                .isEqualTo("EC");
        assertThatThrownBy(() -> Pem.privateKey(ENCRYPTED, new Secret("other")))
                .hasMessage("ssl.key.password is wrong for its private key");
    }

    /** Java takes long to verify the signed jars of Bouncy Castle, which would delay each start with TLS. */
    @Test
    void aKeyInPkcs8NeedsNoBouncyCastle() throws Exception {
        String plain = pem(
                "PRIVATE KEY", Pem.privateKey(ENCRYPTED, new Secret("secret")).getEncoded());
        URL[] ownCode = Stream.of(Pem.class, Secret.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);

        try (URLClassLoader withoutLibraries = new URLClassLoader(ownCode, ClassLoader.getPlatformClassLoader())) {
            Class<?> secret = withoutLibraries.loadClass(Secret.class.getName());
            Method read = withoutLibraries
                    .loadClass(Pem.class.getName())
                    .getDeclaredMethod("privateKey", String.class, secret);
            read.setAccessible(true);
            Object password = secret.getConstructor(String.class).newInstance("secret");

            assertThat(read.invoke(null, ENCRYPTED, password)).isEqualTo(read.invoke(null, plain, password));
        }
    }

    @Test
    void anEncryptedKeyWithoutTheNameOfItsCipherIsDamaged() throws Exception {
        AlgorithmIdentifier scheme = new AlgorithmIdentifier(PKCSObjectIdentifiers.id_PBES2);
        String key = pem("ENCRYPTED PRIVATE KEY", new EncryptedPrivateKeyInfo(scheme, new byte[16]).getEncoded());

        assertThatThrownBy(() -> Pem.privateKey(key, new Secret("secret"))).hasMessage("its private key is damaged");
    }

    @Test
    void aKeyWithTheCertificateOfAnotherIsRefused() throws Exception {
        TestStores stores = new TestStores(folder);
        String key = pem("PRIVATE KEY", key(stores.keys("a")).getEncoded());
        String other = Files.readString(stores.certificate(stores.keys("b")));
        assertThatThrownBy(() -> KeyStores.ofKeys(inline(key, other), new byte[0]))
                .hasMessageEndingWith("none of the certificates belongs to the private key");
    }

    @Test
    void theSettingOfAWrongPasswordIsNamedWithoutThePassword() throws Exception {
        Path keys = new TestStores(folder).keys("a");
        Store store = new Store(
                "ssl.keystore.",
                "PKCS12",
                keys.toString(),
                new Secret("hunter2"),
                Secret.NONE,
                Secret.NONE,
                Secret.NONE);
        assertThatThrownBy(() -> KeyStores.ofKeys(store, Files.readAllBytes(keys)))
                .hasMessage(keys + " (ssl.keystore.location): ssl.keystore.password is wrong");
    }

    @Test
    void aChangedFileIsUsedWhenItIsCompleteAndABrokenOneIsNot() throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("a");
        Path trusted = stores.certificate(keys);
        TlsEndpoint endpoint = TlsEndpoint.open(TestStores.settings(keys, trusted, ClientAuth.NONE), Runnable::run);
        TlsContext first = endpoint.context();

        byte[] next = Files.readAllBytes(stores.keys("a"));
        Files.write(keys, Arrays.copyOf(next, next.length / 2));
        endpoint.refresh(Instant.now());
        endpoint.refresh(Instant.now());
        assertThat(endpoint.context()).isSameAs(first);

        Files.write(keys, next);
        endpoint.refresh(Instant.now());
        assertThat(endpoint.context())
                .as("the new file may still be incomplete")
                .isSameAs(first);
        endpoint.refresh(Instant.now());
        assertThat(endpoint.context()).isNotSameAs(first);
    }

    @Test
    void aFileThatIsDamagedAgainIsLoggedAgain() throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("a");
        byte[] right = Files.readAllBytes(keys);
        TlsEndpoint endpoint =
                TlsEndpoint.open(TestStores.settings(keys, stores.certificate(keys), ClientAuth.NONE), Runnable::run);

        try (LogLines log = new LogLines(TlsEndpoint.class.getName())) {
            for (int damage = 1; damage <= 2; damage++) {
                Files.write(keys, Arrays.copyOf(right, right.length / 2));
                endpoint.refresh(Instant.now());
                endpoint.refresh(Instant.now());
                endpoint.refresh(Instant.now());
                assertThat(log.warnings()).hasSize(damage);
                Files.write(keys, right);
                endpoint.refresh(Instant.now());
            }
        }
    }

    /**
     * Java's classes for keys can throw undeclared exceptions. Here, the list of cipher suites throws one in their
     * place.
     */
    @Test
    void anUnexpectedErrorLeavesTheOldKeysInUse() throws Exception {
        AtomicBoolean fails = new AtomicBoolean();
        List<String> cipherSuites = new AbstractList<>() {
            @Override
            public String get(int index) {
                throw new IllegalStateException("unexpected");
            }

            @Override
            public int size() {
                return fails.get() ? 1 : 0;
            }
        };
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("a");
        TlsEndpoint endpoint = TlsEndpoint.open(
                with(cipherSuites, TestStores.settings(keys, stores.certificate(keys), ClientAuth.NONE)),
                Runnable::run);
        TlsContext first = endpoint.context();

        fails.set(true);
        stores.keys("a");
        endpoint.refresh(Instant.now());
        endpoint.refresh(Instant.now());
        assertThat(endpoint.context()).isSameAs(first);

        fails.set(false);
        endpoint.refresh(Instant.now());
        assertThat(endpoint.context()).isNotSameAs(first);
    }

    private static TlsSettings with(List<String> cipherSuites, TlsSettings settings) {
        TlsSettings.Algorithms usual = settings.algorithms();
        return new TlsSettings(
                settings.listener(),
                settings.keys(),
                settings.trusted(),
                new TlsSettings.Algorithms(
                        usual.protocol(),
                        usual.enabledProtocols(),
                        cipherSuites,
                        usual.keyManager(),
                        usual.trustManager(),
                        usual.provider(),
                        usual.secureRandom()),
                settings.clientAuth(),
                settings.principalRules(),
                settings.endpointIdentification(),
                settings.ownCertificate());
    }

    /**
     * Like Kafka, Ottla accepts an expired certificate at a listener for clients. Between brokers, an expired
     * certificate is accepted only if the trust store contains it.
     */
    @Test
    void anExpiredCertificateIsRefusedOnlyBetweenBrokers() throws Exception {
        TestStores stores = new TestStores(folder);
        Path expired = stores.keys("a", "-startdate", "-20d", "-validity", "10");
        Path other = stores.certificate(stores.keys("b"));

        assertThatThrownBy(() -> TlsEndpoint.open(between(expired, other, true), Runnable::run))
                .hasMessageStartingWith(
                        "listener SSL: " + expired + " (ssl.keystore.location): its certificate is valid")
                .hasMessageEndingWith("so other nodes would refuse it");
        assertThat(TlsEndpoint.open(between(expired, other, false), Runnable::run))
                .isNotNull();
        assertThat(TlsEndpoint.open(between(expired, stores.certificate(expired), true), Runnable::run))
                .isNotNull();
    }

    /** The clock of the certificate authority may be ahead, so that a new certificate is not valid yet. */
    @Test
    void aNewCertificateIsUsedAsSoonAsItIsValid() throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("a");
        Path other = stores.certificate(stores.keys("b"));
        TlsEndpoint endpoint = TlsEndpoint.open(between(keys, other, true), Runnable::run);
        TlsContext first = endpoint.context();

        stores.keys("a", "-startdate", "+1d");
        Instant now = Instant.now();
        endpoint.refresh(now);
        endpoint.refresh(now);
        assertThat(endpoint.context()).isSameAs(first);
        endpoint.refresh(now.plus(Duration.ofDays(2)));
        assertThat(endpoint.context()).isNotSameAs(first);
    }

    private static TlsSettings between(Path keys, Path trusted, boolean isForNodes) {
        TlsSettings settings = TestStores.settings(keys, trusted, ClientAuth.NONE);
        return new TlsSettings(
                settings.listener(),
                settings.keys(),
                settings.trusted(),
                settings.algorithms(),
                settings.clientAuth(),
                settings.principalRules(),
                settings.endpointIdentification(),
                new TlsSettings.OwnCertificate(isForNodes, false, false));
    }

    @Test
    void aRunningBrokerKeepsTheNameAndHostsOfItsCertificate() throws Exception {
        TestStores stores = new TestStores(folder);
        Path first = stores.keys("a");
        Path trusted = stores.certificate(first);
        TlsEndpoint endpoint = TlsEndpoint.open(between(first, trusted, false), Runnable::run);

        assertThatThrownBy(() -> endpoint.check(between(stores.keys("b"), trusted, false)))
                .hasMessageContaining("CN=b, O=example in place of CN=a, O=example");
        Path same = Files.move(first, folder.resolve("same.p12"));
        endpoint.check(between(same, trusted, false));
        Path fewer = stores.keys("a", "-ext", "SAN=dns:localhost,dns:other");
        Path moved = Files.move(fewer, folder.resolve("fewer.p12"));
        assertThatThrownBy(() -> endpoint.check(between(moved, trusted, false)))
                .hasMessageContaining("its certificate lacks the hosts [127.0.0.1] of the present one");
    }

    @Test
    void keysAreReadFromAJksStore() throws Exception {
        Path keys = new TestStores(folder).keys("a", "-storetype", "JKS", "-keypass", TestStores.PASSWORD);
        assertThat(Files.readAllBytes(keys)).startsWith(0xfe, 0xed, 0xfe, 0xed);
        Store store = new Store(
                "ssl.keystore.",
                "JKS",
                keys.toString(),
                new Secret(TestStores.PASSWORD),
                Secret.NONE,
                Secret.NONE,
                Secret.NONE);
        assertThat(KeyStores.ofKeys(store, Files.readAllBytes(keys)).isKeyEntry("key"))
                .isTrue();
    }

    /** Kubernetes renews a mounted secret by replacing a symbolic link. */
    @Test
    void aLinkToOtherKeysIsFollowed() throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("a");
        Path link = Files.createSymbolicLink(folder.resolve("link.p12"), keys);
        TlsEndpoint endpoint =
                TlsEndpoint.open(TestStores.settings(link, stores.certificate(keys), ClientAuth.NONE), Runnable::run);
        TlsContext first = endpoint.context();

        TestStores renewed = new TestStores(Files.createDirectory(folder.resolve("renewed")));
        Path other = Files.createSymbolicLink(folder.resolve("next.p12"), renewed.keys("a"));
        Files.move(other, link, StandardCopyOption.REPLACE_EXISTING);
        endpoint.refresh(Instant.now());
        endpoint.refresh(Instant.now());
        assertThat(endpoint.context()).isNotSameAs(first);
    }

    @Test
    void aTrustStoreWithoutCertificatesIsRefused() throws Exception {
        KeyStore empty = KeyStore.getInstance("PKCS12");
        empty.load(null, null);
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        empty.store(content, TestStores.PASSWORD.toCharArray());
        Store store = new Store(
                "ssl.truststore.",
                "PKCS12",
                "empty.p12",
                new Secret(TestStores.PASSWORD),
                Secret.NONE,
                Secret.NONE,
                Secret.NONE);

        assertThatThrownBy(() -> KeyStores.ofTrusted(store, content.toByteArray()))
                .hasMessageContaining("there is no trusted certificate in it");
    }

    private static Key key(Path keys) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(new ByteArrayInputStream(Files.readAllBytes(keys)), TestStores.PASSWORD.toCharArray());
        return store.getKey("key", TestStores.PASSWORD.toCharArray());
    }

    private static String pem(String label, byte[] content) {
        return "Bag Attributes\n-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder().encodeToString(content) + "\n-----END " + label + "-----";
    }

    private static Store inline(String key, String certificate) {
        return new Store(
                "ssl.keystore.", "PEM", "", Secret.NONE, Secret.NONE, new Secret(key), new Secret(certificate));
    }
}
