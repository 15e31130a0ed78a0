package io.ottla.broker.net.tls;

import io.ottla.broker.text.FileText;
import io.ottla.broker.text.ShellWord;
import io.ottla.controller.configdef.Secret;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipInputStream;

/**
 * The private keys and certificates in a file of unknown form. The reader removes these layers, of which only the last
 * is always present:
 *
 * <pre>
 *   a ZIP archive
 *   Base64, as a whole file or as values in JSON or YAML
 *   PEM
 *   a certificate, a PKCS #7 bundle, a private key, or a key store
 * </pre>
 */
public record KeyFile(List<PrivateKey> keys, List<X509Certificate> certificates) {
    private static final KeyFile EMPTY = new KeyFile(List.of(), List.of());

    /** The shortest key, of the kind Ed25519, has 64 characters. */
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{64,}+={0,2}");

    /**
     * Reads a file. The result is empty for any other kind of file.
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
        try {
            Layers layers = new Layers(file, password);
            return content.length > 2 && content[0] == 'P' && content[1] == 'K' && content[2] == 3
                    ? layers.zip(content)
                    : layers.any(content);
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

    public boolean isEmpty() {
        return keys.isEmpty() && certificates.isEmpty();
    }

    static KeyFile of(List<PrivateKey> keys, Collection<? extends Certificate> certificates) {
        return new KeyFile(
                List.copyOf(keys),
                certificates.stream().map(X509Certificate.class::cast).toList());
    }

    private static KeyFile joined(List<KeyFile> parts) {
        return new KeyFile(
                parts.stream().flatMap(part -> part.keys.stream()).toList(),
                parts.stream().flatMap(part -> part.certificates.stream()).toList());
    }

    /** Has a method for each layer. */
    private record Layers(Path file, Secret password) {
        KeyFile zip(byte[] content) throws GeneralSecurityException {
            List<KeyFile> parts = new ArrayList<>();
            int bytesLeft = KeyStores.FILE_BYTES_MAX;
            try (ZipInputStream entries = new ZipInputStream(new ByteArrayInputStream(content))) {
                while (bytesLeft > 0 && entries.getNextEntry() != null) {
                    byte[] entry = entries.readNBytes(bytesLeft);
                    bytesLeft -= entry.length;
                    parts.add(any(entry));
                }
            } catch (IOException | IllegalArgumentException | GeneralSecurityException e) {
                // The advice for an entry would name the whole archive as the input of openssl.
                throw new GeneralSecurityException(
                        "it is a ZIP archive with a file that is encrypted or unreadable; unpack it by: unzip -j "
                                + ShellWord.of(file.toString()),
                        e);
            }
            return joined(parts);
        }

        KeyFile any(byte[] content) throws GeneralSecurityException {
            KeyFile found = pemOrBinary(content);
            if (!found.isEmpty()) {
                return found;
            }
            String text = PemBlock.unescaped(FileText.decode(content));
            String whole = text.replaceAll("\\s", "");
            List<KeyFile> parts = new ArrayList<>();
            for (MatchResult value : BASE64.matcher(BASE64.matcher(whole).matches() ? whole : text)
                    .results()
                    .toList()) {
                parts.add(pemOrBinary(decoded(value.group())));
            }
            return joined(parts);
        }

        private static byte[] decoded(String base64) {
            try {
                return Base64.getDecoder().decode(base64);
            } catch (IllegalArgumentException otherText) {
                return new byte[0];
            }
        }

        private KeyFile pemOrBinary(byte[] content) throws GeneralSecurityException {
            List<PemBlock> blocks = PemBlock.allIn(FileText.decode(content));
            if (!blocks.isEmpty()) {
                return pem(blocks);
            }
            try {
                return binary(content);
            } catch (CertificateException otherContent) {
                return EMPTY;
            }
        }

        private KeyFile pem(List<PemBlock> blocks) throws GeneralSecurityException {
            List<KeyFile> parts = new ArrayList<>();
            for (PemBlock block : blocks) {
                if (block.hasKey()) {
                    parts.add(of(List.of(Pem.privateKey(block, password)), List.of()));
                } else if (block.hasCertificates() || block.label().equals("PKCS12")) {
                    // On Windows, "certutil -encode" labels any content as a certificate.
                    parts.add(binary(block.content()));
                }
            }
            return joined(parts);
        }

        private KeyFile binary(byte[] content) throws GeneralSecurityException {
            Optional<StoreFile> store = StoreFile.of(content, file);
            if (store.isPresent()) {
                return store.get().read(password);
            }
            // Certificates come first, since Java tells them without the help of Bouncy Castle.
            try {
                return of(List.of(), Pem.certificates(content));
            } catch (CertificateException noCertificate) {
                if (!PrivateKeys.isKey(content)) {
                    throw noCertificate;
                }
                return of(List.of(PrivateKeys.decode(content, password)), List.of());
            }
        }
    }
}
