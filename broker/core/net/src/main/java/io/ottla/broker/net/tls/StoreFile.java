package io.ottla.broker.net.tls;

import io.ottla.broker.text.ShellWord;
import io.ottla.controller.configdef.Secret;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A key store of any type that Java has. Messages of exceptions do not begin with the file's name. */
final class StoreFile {
    private static final String PKCS12 = "PKCS12";
    private static final int HEADER_BYTES = 9;

    private final String type;
    private final byte[] content;
    private final Path file;

    private StoreFile(String type, byte[] content, Path file) {
        this.type = type;
        this.content = content;
        this.file = file;
    }

    /**
     * Recognises a store by its first bytes. Java does that only for a file, but these bytes may come from Base64.
     *
     * @param file the origin of the bytes, for advice
     */
    static Optional<StoreFile> of(byte[] content, Path file) {
        String header = HexFormat.of().formatHex(content, 0, Math.min(content.length, HEADER_BYTES));
        // PKCS #12 is a sequence of any length, which begins with the version 3.
        if (header.matches("30(80|81..|82.{4}|83.{6}|84.{8})020103.*")) {
            return Optional.of(new StoreFile(PKCS12, content, file));
        }
        if (header.startsWith("feedfeed")) {
            return Optional.of(new StoreFile("JKS", content, file));
        }
        return header.startsWith("cececece") ? Optional.of(new StoreFile("JCEKS", content, file)) : Optional.empty();
    }

    /** @throws UnrecoverableKeyException when the password does not open the store */
    KeyFile read(Secret password) throws GeneralSecurityException {
        // A store without a password may lie among stores with a password.
        for (String candidate : List.of(password.value(), "")) {
            Optional<KeyStore> store = open(candidate.toCharArray());
            if (store.isPresent()) {
                return checkedEntries(store.get(), candidate);
            }
        }
        if (!type.equals(PKCS12)) {
            // A trust store often has a password of its own. JKS needs none for certificates.
            return entries(open(null).orElseThrow(UnrecoverableKeyException::new), password.value());
        }
        if (!StandardCharsets.US_ASCII.newEncoder().canEncode(password.value())) {
            throw refusal("its password is wrong, or this Java refuses the password's non-ASCII characters");
        }
        throw new UnrecoverableKeyException();
    }

    /** Returns nothing if the password is wrong. */
    private Optional<KeyStore> open(char[] password) throws GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(type);
        try {
            store.load(new ByteArrayInputStream(content), password);
            return Optional.of(store);
        } catch (IOException e) {
            if (e.getCause() instanceof UnrecoverableKeyException) {
                return Optional.empty();
            }
            throw refusal("it is a damaged key store, or has an algorithm that Java lacks");
        }
    }

    private KeyFile checkedEntries(KeyStore store, String password) throws GeneralSecurityException {
        if (store.size() == 0) {
            // Java skips a key that is not encrypted, and certificates without a key unless Java has stored them.
            throw refusal("Java finds no entry in this store");
        }
        try {
            return entries(store, password);
        } catch (UnrecoverableKeyException e) {
            throw refusal("its private key has another password than the store, or a cipher that Java lacks");
        }
    }

    private static KeyFile entries(KeyStore store, String password) throws GeneralSecurityException {
        List<PrivateKey> keys = new ArrayList<>();
        List<Certificate> certificates = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.isCertificateEntry(alias)) {
                certificates.add(store.getCertificate(alias));
            } else if (store.getKey(alias, password.toCharArray()) instanceof PrivateKey key) {
                keys.add(key);
                Stream.ofNullable(store.getCertificateChain(alias))
                        .flatMap(Stream::of)
                        .forEach(certificates::add);
            }
        }
        return KeyFile.of(keys, certificates);
    }

    private GeneralSecurityException refusal(String cause) {
        return new GeneralSecurityException(cause
                + (type.equals(PKCS12)
                        ? "; convert it by: openssl pkcs12 -nodes -in " + ShellWord.of(file.toString()) + " -out "
                                + ShellWord.of(file + ".pem")
                        : ""));
    }
}
