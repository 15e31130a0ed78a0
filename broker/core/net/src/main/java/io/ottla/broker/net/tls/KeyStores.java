package io.ottla.broker.net.tls;

import io.ottla.broker.net.tls.TlsSettings.Store;
import io.ottla.broker.text.FileText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.List;

/**
 * Reads key stores and trust stores in all of their forms. Messages of exceptions begin with the file or setting, and
 * show no secrets.
 */
final class KeyStores {
    /** No store is as large as this. A larger file is something else, and is not read into memory. */
    static final int FILE_BYTES_MAX = 16 << 20;

    private static final String KEY_ALIAS = "key";

    private KeyStores() {}

    /** The content of the store's file; empty if the store has none. */
    static byte[] content(Store store) throws TlsException {
        if (store.location().isEmpty()) {
            return new byte[0];
        }
        Path path = Path.of(store.location());
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw wrong(store, "it is not a file");
        }
        try (InputStream file = Files.newInputStream(path)) {
            byte[] content = file.readNBytes(FILE_BYTES_MAX + 1);
            if (content.length > FILE_BYTES_MAX) {
                throw wrong(store, "it is too large for a store");
            }
            return content;
        } catch (TlsException e) {
            throw e;
        } catch (NoSuchFileException missing) {
            throw wrong(store, "there is no such file");
        } catch (AccessDeniedException denied) {
            throw wrong(store, "the broker's user may not read it");
        } catch (IOException | RuntimeException e) {
            throw wrong(store, "it cannot be read: " + e.getMessage());
        }
    }

    /** Returns a store with the private key and its certificates. {@link #keyPassword} returns the key's password. */
    static KeyStore ofKeys(Store store, byte[] content) throws TlsException {
        checkForm(store, content);
        try {
            if (store.isPem()) {
                return pemKeys(store, content);
            }
            checkNoPem(store, content);
            // A key store may have the empty password.
            KeyStore keys = load(store, content, store.password().value().toCharArray());
            checkKeys(store, keys);
            return keys;
        } catch (KeyFormException e) {
            throw wrong(store, e.withAdvice(store.location()));
        } catch (GeneralSecurityException e) {
            throw wrong(store, e.getMessage());
        }
    }

    static KeyStore ofTrusted(Store store, byte[] content) throws TlsException {
        checkForm(store, content);
        try {
            KeyStore trusted;
            if (store.isPem()) {
                trusted = empty();
                for (Certificate certificate : Pem.certificates(certificates(store, content))) {
                    trusted.setCertificateEntry("trusted" + trusted.size(), certificate);
                }
            } else {
                checkNoPem(store, content);
                // Without a password, the certificates can be read, but are not checked for damage.
                trusted = load(
                        store,
                        content,
                        store.password().isSet() ? store.password().value().toCharArray() : null);
            }
            if (trusted.size() == 0) {
                throw wrong(
                        store,
                        store.password().isSet()
                                ? "there is no trusted certificate in it; add one by: keytool -importcert"
                                : "without ssl.truststore.password, Java finds no certificate in it");
            }
            return trusted;
        } catch (GeneralSecurityException e) {
            throw wrong(store, e.getMessage());
        }
    }

    /** The password that protects the private key in the result of {@link #ofKeys}. */
    static char[] keyPassword(Store store) {
        if (store.keyPassword().isSet() && !store.isPem()) {
            return store.keyPassword().value().toCharArray();
        }
        return store.password().value().toCharArray();
    }

    static TlsException wrong(Store store, String why) {
        String place = store.location().isEmpty()
                ? store.prefix() + "*"
                : store.location() + " (" + store.prefix() + "location)";
        return new TlsException(place + ": " + why);
    }

    private static void checkForm(Store store, byte[] content) throws TlsException {
        boolean isText = store.key().isSet() || store.certificates().isSet();
        if (isText && !store.isPem()) {
            throw wrong(store, "keys and certificates in the settings need " + store.prefix() + "type=PEM");
        }
        if (isText && !store.location().isEmpty()) {
            throw wrong(store, "the store is both a file and text in the settings; remove one");
        }
        if (store.isPem()
                && FileText.decode(content).chars().anyMatch(letter -> letter < '\t')
                && !PemBlock.beginsIn(FileText.decode(content))) {
            throw wrong(
                    store,
                    "it is binary, and no PEM file. For a store, set " + store.prefix()
                            + "type=PKCS12 or JKS. Convert a key"
                            + " in DER by: openssl pkey -inform DER -in FILE, a certificate by: openssl x509 -inform DER -in FILE,"
                            + " and a PKCS #7 bundle by: openssl pkcs7 -inform DER -print_certs -in FILE");
        }
        if (store.isPem() && store.password().isSet()) {
            throw wrong(
                    store,
                    "PEM files have no " + store.prefix()
                            + "password; remove it. The password of an encrypted private key is ssl.key.password");
        }
    }

    private static void checkNoPem(Store store, byte[] content) throws TlsException {
        if (PemBlock.beginsIn(FileText.decode(content))) {
            throw wrong(store, "it is a PEM file; set " + store.prefix() + "type=PEM");
        }
    }

    private static KeyStore load(Store store, byte[] content, char[] password)
            throws GeneralSecurityException, TlsException {
        KeyStore keys;
        try {
            keys = KeyStore.getInstance(store.type());
        } catch (KeyStoreException unknown) {
            throw wrong(store, store.prefix() + "type=" + store.type() + " is unknown; use PKCS12, JKS or PEM");
        }
        try {
            keys.load(new ByteArrayInputStream(content), password);
            return keys;
        } catch (IOException e) {
            throw e.getCause() instanceof UnrecoverableKeyException
                    ? wrong(
                            store,
                            store.prefix() + "password is " + (store.password().isSet() ? "wrong" : "not set"))
                    : wrong(store, "it is no complete store of the type " + store.type());
        }
    }

    private static void checkKeys(Store store, KeyStore keys) throws GeneralSecurityException, TlsException {
        boolean hasKey = false;
        for (String alias : Collections.list(keys.aliases())) {
            if (keys.isKeyEntry(alias)) {
                hasKey = true;
                try {
                    keys.getKey(alias, keyPassword(store));
                } catch (UnrecoverableKeyException e) {
                    throw wrong(
                            store,
                            store.keyPassword().isSet()
                                    ? "ssl.key.password is wrong for the key " + alias
                                    : "the key " + alias + " has a password of its own; set ssl.key.password");
                }
            }
        }
        if (!hasKey) {
            throw wrong(store, "there is no private key in it, only certificates");
        }
    }

    private static KeyStore pemKeys(Store store, byte[] content) throws GeneralSecurityException, TlsException {
        if (store.location().isEmpty()
                && !(store.key().isSet() && store.certificates().isSet())) {
            throw wrong(store, "ssl.keystore.key and ssl.keystore.certificate.chain belong together; one is not set");
        }
        String keyText = store.key().isSet() ? store.key().value() : FileText.decode(content);
        PrivateKey key = Pem.privateKey(keyText, store.keyPassword());
        List<Certificate> chain = CertificateChain.of(key, Pem.certificates(certificates(store, content)));
        if (chain.isEmpty()) {
            throw wrong(store, "none of the certificates belongs to the private key");
        }
        KeyStore keys = empty();
        keys.setKeyEntry(KEY_ALIAS, key, keyPassword(store), chain.toArray(new Certificate[0]));
        return keys;
    }

    private static String certificates(Store store, byte[] content) {
        return store.certificates().isSet() ? store.certificates().value() : FileText.decode(content);
    }

    private static KeyStore empty() throws GeneralSecurityException {
        KeyStore empty = KeyStore.getInstance("PKCS12");
        try {
            empty.load(null, null);
        } catch (IOException impossible) {
            throw new GeneralSecurityException(impossible);
        }
        return empty;
    }
}
