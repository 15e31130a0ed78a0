package io.ottla.broker.schemas.http;

import io.ottla.broker.net.tls.TestStores;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** For tests: self-signed certificates of a node and its users, such as {@code CN=alice,O=example}. All are trusted. */
public final class TestCertificates {
    private final Map<String, Path> keys = new HashMap<>();
    private final Path trusted;

    /** The first name is that of the node. Only it and the names that begin with "node" are certified for localhost. */
    public TestCertificates(Path folder, String... names) throws Exception {
        TestStores stores = new TestStores(folder);
        StringBuilder pem = new StringBuilder();
        for (String name : names) {
            boolean isNode = name.equals(names[0]) || name.startsWith("node");
            keys.put(name, isNode ? stores.keys(name) : stores.keys(name, "-ext", "SAN=dns:" + name + ".test"));
            String encoded = Base64.getMimeEncoder().encodeToString(of(name).getEncoded());
            pem.append("-----BEGIN CERTIFICATE-----\n").append(encoded).append("\n-----END CERTIFICATE-----\n");
        }
        keys.put("", keys.get(names[0]));
        trusted = Files.writeString(folder.resolve("trusted-by-" + names[0] + ".pem"), pem);
    }

    /** The stores of the node, with a rule that makes {@code User:alice} of alice's certificate. */
    public Map<String, String> settings() {
        return Map.of(
                "ssl.keystore.type",
                "PKCS12",
                "ssl.keystore.location",
                keys.get("").toString(),
                "ssl.keystore.password",
                TestStores.PASSWORD,
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                trusted.toString(),
                "ssl.principal.mapping.rules",
                "RULE:^CN=([a-z]+),O=example$/$1/");
    }

    public Certificate of(String name) throws Exception {
        return store(name).getCertificate("key");
    }

    private KeyStore store(String name) throws Exception {
        return KeyStore.getInstance(keys.get(name).toFile(), TestStores.PASSWORD.toCharArray());
    }

    /** @param user empty for a client without a certificate */
    public SSLContext tlsOf(Optional<String> user) throws Exception {
        KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
        own.init(user.isPresent() ? store(user.get()) : null, TestStores.PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store(""));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(user.isPresent() ? own.getKeyManagers() : null, trust.getTrustManagers(), null);
        return context;
    }

    /** A client of an HTTPS port, with or without a certificate. */
    public RegistryClient clientOf(String url, Optional<String> user) throws Exception {
        HttpClient https = HttpClient.newBuilder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(tlsOf(user))
                .build();
        return new RegistryClient(url, https, List.of());
    }
}
