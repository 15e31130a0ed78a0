package io.ottla.broker.security.oauth;

import io.ottla.broker.text.FileText;
import io.ottla.broker.text.NotTextException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads this node's own token from a file. The node logs in to other nodes with it. Another program replaces the file
 * before the token expires.
 */
final class TokenFile implements TokenSource.Issuer {
    private final String name;
    private final Path path;

    TokenFile(OwnTokenSettings settings) {
        this.path = Path.of(settings.address().getPath());
        this.name = "the file " + path + " (" + settings.key() + ")";
    }

    @Override
    public OwnToken ask() throws NoTokenException {
        try (InputStream file = Files.newInputStream(path)) {
            byte[] bytes = file.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new NoTokenException(name + " has more than " + BYTES_MAX + " bytes");
            }
            return OwnToken.read(FileText.plain(FileText.textOf(bytes)).strip(), name);
        } catch (NotTextException e) {
            throw new NoTokenException(name + " cannot be read: " + e.getReason());
        } catch (IOException e) {
            throw new NoTokenException(name + " cannot be read: " + e.getClass().getSimpleName());
        }
    }
}
