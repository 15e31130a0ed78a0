package io.ottla.broker.net.tls;

import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A block of PEM text. As in Kafka, the number of dashes and the blanks in a label do not matter, and neither does the
 * label of the last line.
 *
 * <pre>
 *   -----BEGIN label-----
 *   Header: value           optional
 *   Base64
 *   -----END label-----
 * </pre>
 *
 * @param label without blanks, such as {@code RSAPRIVATEKEY}
 * @param body the headers and the Base64 text
 */
record PemBlock(String label, String body) {
    private static final Pattern BOUNDARY = Pattern.compile("-(BEGIN|END)([\\w\\s#.]{1,80})(?=-)");
    private static final Pattern HEADER = Pattern.compile("(?m)^[^\\r\\n:]*+:.*");
    private static final Pattern JSON_ESCAPE = Pattern.compile("\\\\(?:[nrt/]|u00(\\p{XDigit}{2}))");

    /** Returns all blocks, and ignores the text around them. A truncated block ends where the next block begins. */
    static List<PemBlock> allIn(String text) {
        String plain = unescaped(text);
        List<PemBlock> blocks = new ArrayList<>();
        MatchResult begin = null;
        for (Matcher boundary = BOUNDARY.matcher(plain); boundary.find(); ) {
            boolean isBegin = boundary.group(1).equals("BEGIN");
            if (begin != null) {
                blocks.add(new PemBlock(
                        begin.group(2).replaceAll("\\s", ""), plain.substring(begin.end(), boundary.start())));
            }
            begin = isBegin ? boundary.toMatchResult() : null;
        }
        return blocks;
    }

    /** Tells if a text has the first line of a block. */
    static boolean beginsIn(String text) {
        return text.contains("-BEGIN");
    }

    /** Removes the escapes of JSON, in which Vault, AWS and cfssl deliver certificates. */
    static String unescaped(String text) {
        Matcher escapes = JSON_ESCAPE.matcher(text);
        StringBuilder plain = new StringBuilder();
        while (escapes.find()) {
            String other = escapes.group().endsWith("/") ? "/" : "\n";
            String code = escapes.group(1);
            escapes.appendReplacement(
                    plain,
                    Matcher.quoteReplacement(code == null ? other : Character.toString(HexFormat.fromHexDigits(code))));
        }
        return escapes.appendTail(plain).toString();
    }

    boolean hasKey() {
        return label.contains("PRIVATEKEY");
    }

    /** Tells if the block has a certificate or a bundle of certificates. */
    boolean hasCertificates() {
        return label.matches(".*CERTIFICATE(?!REQUEST).*|PKCS#?7.*|CMS");
    }

    byte[] content() throws GeneralSecurityException {
        String base64 = HEADER.matcher(body).replaceAll("").replaceAll("[\\s-]", "");
        if (base64.isEmpty()) {
            throw new GeneralSecurityException("a block in it is empty");
        }
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException noBase64) {
            throw new GeneralSecurityException("a block in it is damaged");
        }
    }
}
