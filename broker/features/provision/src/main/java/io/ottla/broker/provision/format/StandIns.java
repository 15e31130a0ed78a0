package io.ottla.broker.provision.format;

import java.util.regex.Pattern;

/**
 * Recognises the texts that stand in for a secret until another tool replaces them. They are kept in Git, so as a
 * password, each reader of the repository could log in with them.
 */
final class StandIns {
    private static final Pattern CIPHER_TEXT = anyOf(
            ".*ENC\\[(AES256_GCM|PKCS7|GPG|KMS),.*", // SOPS, eyaml
            "ENC\\[.+]|ENC\\(.+\\)", // eyaml, Jasypt
            "EJ\\[\\d:.+]", // ejson
            "\\{cipher}.+", // Spring Cloud Config
            "\\$ANSIBLE_VAULT;.+",
            "vault:v\\d+:.+",
            "-----BEGIN (PGP MESSAGE|AGE ENCRYPTED FILE)-----.+");

    private static final Pattern PLACEHOLDER = anyOf(
            "\\$\\{\\w[\\w.-]*([:=].*|}.*\\$\\{\\w+)?}|\\$\\([\\w.-]+\\)", // envsubst, Flux, Kustomize
            "\\$(PASSWORD|[A-Z][A-Z0-9]*_[A-Z0-9_]+|[a-z0-9_]*password)",
            "__[A-Z][A-Z0-9_]+__|%[A-Z_]*PASSWORD%|<%=.+%>", // sed, cmd, ERB
            "\\$?\\{\\{.+}}|#\\{[\\w.-]+}#?|\\(\\([\\w./-]+\\)\\)", // templates and pipelines
            "<path:.+#.+>|<[\\w .|-]+>", // the Vault plug-in of Argo CD
            "(>>)?vault:.+#.+", // Bank-Vaults
            "((secret)?ref\\+\\w+|op)://.+"); // vals, 1Password

    private StandIns() {}

    private static Pattern anyOf(String... forms) {
        return Pattern.compile(String.join("|", forms), Pattern.DOTALL);
    }

    /** @param subject names the text in the message, which leaves the text itself out */
    static void refuseText(String text, String subject, Field place) {
        if (CIPHER_TEXT.matcher(text.strip()).matches()) {
            throw place.wrong(subject + " is encrypted; decrypt it first");
        }
        if (PLACEHOLDER.matcher(text.strip()).matches()) {
            throw place.wrong(
                    subject + " is a placeholder; let its tool fill it in first, or choose a password of another form");
        }
    }

    /** SOPS adds its field to each document that it encrypts, and removes it when it decrypts. */
    static void refuseEncrypted(Field resource) {
        if (resource.find("sops").isPresent()) {
            throw resource.wrong(
                    "this resource is encrypted by SOPS; decrypt it first, as in 'sops -d FILE | ottla apply -f -'");
        }
    }
}
