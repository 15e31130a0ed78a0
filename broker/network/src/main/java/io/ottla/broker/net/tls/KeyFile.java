package io.ottla.broker.net.tls;

import io.ottla.controller.configdef.Secret;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The private keys and certificates in a file of unknown form: PEM, DER, PKCS #7, PKCS #12 or JKS. */
public record KeyFile(List<PrivateKey> keys, List<X509Certificate> certificates) {
    private static final Pattern KEY = Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY-----");
    private static final Pattern CERTIFICATE = Pattern.compile("-----BEGIN ([A-Z0-9 ]*CERTIFICATE|PKCS7)-----");

    /**
     * Reads a file. Both lists are empty for any other kind of file.
     *
     * @param password opens a store or an encrypted key
     * @param passwordName the user's name for that password, for messages
     * @throws GeneralSecurityException when the content is damaged or locked. The message lacks the file's name
     */
    public static KeyFile read(Path file, Secret password, String passwordName)
            throws IOException, GeneralSecurityException {
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(KeyStores.FILE_BYTES_MAX);
        }
        String text = KeyStores.text(content);
        try {
            return text.contains("-----BEGIN ") ? ofPem(text, password) : ofBinary(file, content, password);
        } catch (KeyFormException e) {
            throw new GeneralSecurityException(e.withAdvice(file.toString()), e);
        } catch (UnrecoverableKeyException e) {
            throw new GeneralSecurityException(
                    "it is encrypted, and " + passwordName + (password.isSet() ? " is wrong" : " is not set"), e);
        } catch (GeneralSecurityException e) {
            throw new GeneralSecurityException(
                    String.valueOf(e.getMessage()).replace("ssl.key.password", passwordName), e);
        }
    }

    private static KeyFile ofPem(String text, Secret password) throws GeneralSecurityException {
        List<PrivateKey> keys = new ArrayList<>();
        Matcher key = KEY.matcher(text);
        while (key.find()) {
            keys.add(Pem.privateKey(text.substring(key.start()), password));
        }
        return of(keys, CERTIFICATE.matcher(text).find() ? Pem.certificates(text) : List.of());
    }

    private static KeyFile ofBinary(Path file, byte[] content, Secret password) throws GeneralSecurityException {
        char[] letters = password.value().toCharArray();
        try {
            return ofStore(open(file, letters), letters);
        } catch (KeyStoreException | IllegalArgumentException noStore) {
            return ofDer(content);
        } catch (IOException e) {
            throw e.getCause() instanceof UnrecoverableKeyException locked
                    ? locked
                    : new GeneralSecurityException("it is a damaged key store", e);
        }
    }

    /** A trust store often has a password of its own. JKS needs none for certificates. */
    private static KeyStore open(Path file, char[] password) throws IOException, GeneralSecurityException {
        try {
            return KeyStore.getInstance(file.toFile(), password);
        } catch (IOException locked) {
            KeyStore store = KeyStore.getInstance(file.toFile(), (char[]) null);
            if (!store.getType().equalsIgnoreCase("JKS")) {
                throw locked;
            }
            return store;
        }
    }

    private static KeyFile ofStore(KeyStore store, char[] password) throws GeneralSecurityException {
        List<PrivateKey> keys = new ArrayList<>();
        List<Certificate> certificates = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.isCertificateEntry(alias)) {
                certificates.add(store.getCertificate(alias));
            } else if (store.getKey(alias, password) instanceof PrivateKey key) {
                keys.add(key);
                Stream.ofNullable(store.getCertificateChain(alias))
                        .flatMap(Stream::of)
                        .forEach(certificates::add);
            }
        }
        return of(keys, certificates);
    }

    private static KeyFile ofDer(byte[] content) {
        try {
            return of(
                    List.of(),
                    CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(content)));
        } catch (CertificateException noCertificate) {
            try {
                return of(List.of(Pem.pkcs8(content)), List.of());
            } catch (GeneralSecurityException noKey) {
                return of(List.of(), List.of());
            }
        }
    }

    private static KeyFile of(List<PrivateKey> keys, Collection<? extends Certificate> certificates) {
        return new KeyFile(
                List.copyOf(keys),
                certificates.stream().map(X509Certificate.class::cast).toList());
    }
}
