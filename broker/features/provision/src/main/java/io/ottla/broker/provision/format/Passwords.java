package io.ottla.broker.provision.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.text.FileText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the password that a {@code secretKeyRef} names: in a {@code Secret} among the documents, or else in a file. */
public final class Passwords {
    /** Kubernetes' rule for keys. It also keeps a name from leaving its folder. */
    private static final Pattern FILE_NAME = Pattern.compile("(?!\\.\\.|\\.$)[\\w.-]+");

    /** The line break that editors and {@code echo} put after a password. */
    private static final Pattern LAST_LINE_END = Pattern.compile("\\r?\\n\\z");

    private final Map<String, Field> secrets = new HashMap<>();
    private final List<Path> folders;

    Passwords(List<Field> secrets, List<Path> folders) {
        this.folders = folders;
        for (Field secret : secrets) {
            String name = ResourceReader.nameOf(secret).name();
            Field first = this.secrets.put(name, secret);
            if (first != null) {
                throw secret.wrong("the Secret " + name + " is already declared in " + first.place());
            }
        }
    }

    /** Checks the form of the field, and looks for no password. */
    static String unread(Field password) {
        Field reference = referenceIn(password);
        fileName(reference.get("name"));
        fileName(reference.get("key"));
        return Declared.User.UNREAD;
    }

    private static Field referenceIn(Field password) {
        if (password.value() instanceof Field.Text) {
            throw password.wrong("password must name a Secret, by valueFrom.secretKeyRef with name and key");
        }
        Field source = password.only("valueFrom").get("valueFrom").only("secretKeyRef");
        return source.get("secretKeyRef").only("name", "key", "optional");
    }

    /** @param password the field of that name in a user's authentication */
    String of(Field password) {
        Field reference = referenceIn(password);
        String name = fileName(reference.get("name"));
        String key = fileName(reference.get("key"));
        String subject = "the password in " + name + "/" + key;
        String text = Optional.ofNullable(secrets.get(name))
                .flatMap(secret -> inSecret(secret, key, subject))
                .or(() -> inFile(name, key))
                .orElseThrow(() -> reference.wrong("there is no Secret " + name + " with the key " + key
                        + ", and no file " + name + "/" + key + " in a folder of secrets"));
        if (text.isEmpty() || text.indexOf(FileText.UNDECODABLE) >= 0) {
            throw reference.wrong(subject + " is " + (text.isEmpty() ? "empty" : "not text in UTF-8"));
        }
        StandIns.refuseText(text, subject, reference);
        return text;
    }

    private static String fileName(Field field) {
        if (!FILE_NAME.matcher(field.text()).matches()) {
            throw field.wrong(
                    field.key() + " may have only letters, digits, '-', '_' and '.', and cannot begin with '..'");
        }
        return field.text();
    }

    private static Optional<String> inSecret(Field secret, String key, String subject) {
        StandIns.refuseEncrypted(secret);
        return secret.find("stringData")
                .flatMap(texts -> texts.find(key))
                .map(Field::text)
                .or(() -> secret.find("data").flatMap(data -> data.find(key)).map(field -> decoded(field, subject)));
    }

    private static String decoded(Field field, String subject) {
        StandIns.refuseText(field.text(), subject, field);
        try {
            return new String(Base64.getDecoder().decode(field.text().replaceAll("\\s", "")), UTF_8);
        } catch (IllegalArgumentException e) {
            throw field.wrong(field.key() + " is not in Base64; plain text belongs under stringData");
        }
    }

    private Optional<String> inFile(String name, String key) {
        return folders.stream()
                .map(folder -> folder.resolve(name).resolve(key))
                .filter(file -> !Files.notExists(file))
                .findFirst()
                .map(file -> inText(ResourceFiles.textOf(file)));
    }

    /** Returns the password in the text of a file, without the last line break. */
    public static String inText(String text) {
        return LAST_LINE_END.matcher(text).replaceAll("");
    }
}
